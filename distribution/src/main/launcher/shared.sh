# Functions of all three launchers. The build copies this file into each, because custom servers take only the launchers themselves.

# Sets _kv_classes to a class path of the given jars. lib/jars.txt lists this build's jars. They come first, so that jars left over from
# another release cannot hide them. Leftovers of Kvorum's own modules are omitted, because their service files may name old classes.
# A jar that is not named like a library, such as 0-patch.jar, is no leftover, and keeps its place.
order_jars() {
  _kv_listed= _kv_classes= _kv_added=
  [ ! -r "$_kv_home/lib/jars.txt" ] || read -r _kv_listed <"$_kv_home/lib/jars.txt"
  for _kv_jar; do
    _kv_jar=${_kv_jar##*/}
    _kv_module=${_kv_jar%%-[0-9]*}
    case :$_kv_listed: in
      *":lib/$_kv_jar:"*) _kv_classes=$_kv_classes$_kv_home/lib/$_kv_jar: && continue ;;
      *":lib/$_kv_module-"[0-9]*) [ "${_kv_module%%-*}" = kvorum ] && is_several "$_kv_home/lib/$_kv_module"-[0-9]*.jar && continue ;;
    esac
    case $_kv_jar in
      kvorum-formats-[0-9]*) ;; # A module that Kvorum no longer has. JarChecks names it in the log.
      [[:alpha:]]*-[0-9]*) _kv_added=$_kv_added$_kv_home/lib/$_kv_jar: ;;
      *) _kv_classes=$_kv_classes$_kv_home/lib/$_kv_jar: ;;
    esac
  done
  _kv_classes=$_kv_classes$_kv_added
  _kv_classes=${_kv_classes%:}
}

# Takes JVM options. The JVM does not start if two collectors are selected.
selects_collector() {
  case $1 in *:+UseSerialGC* | *:+UseG1GC* | *:+UseParallelGC* | *:+UseZGC* | *:+UseShenandoahGC*) ;; *) false ;; esac
}

is_several() {
  [ $# -gt 1 ]
}

# Prints the memory limit and the directory of each control group, of version 2 or 1, that limits this process: its own and their
# ancestors. Version 1 shows no limit as a number of 19 digits.
memory_limits() {
  sed -n 's|^0::|/sys/fs/cgroup|p; s|^[0-9]*:memory:|/sys/fs/cgroup/memory|p' /proc/self/cgroup | while IFS= read -r _kv_group; do
    while [ "$_kv_group" != /sys/fs ]; do
      _kv_limit=
      for _kv_name in max limit_in_bytes; do
        [ ! -r "$_kv_group/memory.$_kv_name" ] || read -r _kv_limit <"$_kv_group/memory.$_kv_name"
      done
      case $_kv_limit in
        '' | *[!0-9]* | ???????????????????*) ;;
        *) printf '%s %s\n' "$_kv_limit" "$_kv_group" ;;
      esac
      _kv_group=${_kv_group%/*}
    done
  done
}

# 4026531836 is Linux's initial PID namespace.
in_container() {
  case $(readlink /proc/self/ns/pid) in
    '' | 'pid:[4026531836]') return 1 ;;
  esac
}

# Sets _kv_temporary to an option for another temporary directory, if a container's /tmp is read-only or mounted noexec. Netty and
# RocksDB load their native libraries from there. Other users can write to a volume, so it is no substitute outside a container.
choose_temporary_directory() {
  _kv_temporary=
  case "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS" in *java.io.tmpdir*) return ;; esac
  in_container || return
  for _kv_directory in /tmp /var/lib/kvorum /var/lib/etcd /etcd-data; do
    # BusyBox's test does not notice a read-only mount, but touch does.
    if [ -w $_kv_directory ] && touch -c $_kv_directory 2>/dev/null && ! grep -qs " $_kv_directory [^ ]*noexec" /proc/self/mountinfo; then
      [ $_kv_directory != /tmp ] || return
      _kv_directory=$_kv_directory/.tmp-$(id -u)
      mkdir -p -m 700 "$_kv_directory" || return
      # Unlike /tmp, a volume would collect the libraries that earlier containers have left.
      find "$_kv_directory" -name '*.so*' -mmin +10 -exec rm -f {} +
      _kv_temporary=-Djava.io.tmpdir=$_kv_directory
      return
    fi
  done
}
