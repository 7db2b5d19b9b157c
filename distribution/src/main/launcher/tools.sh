# Functions of the launchers of kvorumctl and kvorumutl, which the build copies into both.
# They set _kv_tool to ctl or utl, call order_jars, and define "run", which takes a command such as exec and the JVM's arguments.

find_java() {
  _kv_java=java
  if [ -n "$JAVA_HOME" ] && [ -x "$JAVA_HOME/bin/java" ]; then
    _kv_java=$JAVA_HOME/bin/java
  fi
  if ! _kv_java=$(command -v "$_kv_java"); then
    echo "kvorum$_kv_tool: no Java found; install Java 17 or later, or set JAVA_HOME" >&2
    exit 1
  fi
}

# Takes the tool's own JVM options.
choose_collector() {
  _kv_collector=
  selects_collector "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $1 $_JAVA_OPTIONS" || _kv_collector=-XX:+UseSerialGC
}

lock() {
  mkdir -p "$_kv_folder" && mkdir "$_kv_prepared.lock"
}

prepare_and_unlock() {
  run "$_kv_prepare_with" "-XX:ArchiveClassesAtExit=$_kv_prepared.new" -cp "$_kv_classes" "io.kvorum.$_kv_tool.Rehearsal" &&
    mv -f "$_kv_prepared.new" "$_kv_prepared"
  set -- $?
  rmdir "$_kv_prepared.lock" 2>/dev/null
  return "$1"
}

# Not in a container, whose process 1 may never reap an orphan. Nor under a memory limit, which a member may share.
may_detach() {
  ! in_container && [ -z "$(memory_limits)" ]
}

# Runs the tool with its startup cache, which is valid for one Java and for these jars. The JVM ignores a cache that does not match.
launch() {
  for _kv_jar in "$_kv_home/lib/kvorum-$_kv_tool"-*.jar; do
    _kv_jar=${_kv_jar##*/}
    case :$_kv_listed: in *":lib/$_kv_jar:"*) break ;; esac
  done
  _kv_folder=$_kv_home/lib/prepared-$_kv_tool
  [ -w "$_kv_home/lib" ] || [ -d "$_kv_folder" ] || _kv_folder=${XDG_CACHE_HOME:-$HOME/.cache}/kvorum$_kv_tool
  _kv_prepared=$_kv_folder/${_kv_jar%.jar}$(IFS=/; set -f; printf -- '-%s' $_kv_java).jsa

  _kv_name=${0##*/}
  if [ "$_kv_name $1" = "kvorum$_kv_tool prepare" ]; then
    case " $* " in
      *" --help "* | *" -h "*) printf '%s\n' "Usage: $_kv_name prepare" "Rebuilds the startup cache in $_kv_folder." ;;
      " prepare ") rm -rf "$_kv_prepared" "$_kv_prepared.lock" && lock && prepare_and_unlock ;;
      *) echo "Error: too many arguments: prepare takes none" >&2; exit 128 ;;
    esac
    exit
  fi
  if [ ! -f "$_kv_prepared" ] || [ "$_kv_home/lib/$_kv_jar" -nt "$_kv_prepared" ] || [ "$_kv_java" -nt "$_kv_prepared" ]; then
    if { may_detach && lock; } 2>/dev/null; then
      # Without exec, the shell would keep a copy of a pipe, whose reader would then wait for the preparation.
      (exec </dev/null >/dev/null 2>&1; prepare_and_unlock &)
    fi
  fi
  run exec "-XX:SharedArchiveFile=$_kv_prepared" -cp "$_kv_classes" "io.kvorum.$_kv_tool.Main" "$_kv_name" "$@"
}
