# Decides whether a member gets G1; see conf/jvm.options. The build copies this file into the server's launcher.

# Ends the choice with the serial collector, for the given reason.
keep_serial() {
  printf 'serial:%s' "$1"
  exit
}

# The options for the collector and its generations must be those of the release. A further file of options could have any.
check_tuning() {
  _kv_release=$(printf '%s\n' -XX:+UseSerialGC -Xms20m -XX:MaxNewSize=48m -XX:MaxHeapFreeRatio=40 -XX:-ShrinkHeapInSteps)
  _kv_tuning=$(printf '%s\n' "$_kv_all" | awk '
    /^-XX:[+-]?(Print|HeapDump)/ { next }
    /^(@|-m[sx]|-Xm([ns]|axf|inf)|-XX:(Flags|VMOptionsFile)=)/ ||
    /^-XX:[^=]*(GC|G1|New|Old|Surviv|[Tt]enur|Generation|Occupancy|MarkSweep|HeapFree|ShrinkHeap|NeverAct|[TP]LAB)/ ||
    /^-XX:.?(Initial|Min|Aggressive|SoftMax|DefaultMax)(Heap|RAM)/')
  [ "$_kv_tuning" != "$_kv_release" ] || return
  _kv_tuning=$(printf '%s\n' "$_kv_tuning" | grep -vxF -e "$_kv_release" | tr '\n' ' ')
  keep_serial "options for the collector or its generations are changed${_kv_tuning:+: }${_kv_tuning:-, or the heap is very small}"
}

# Takes the member's arguments, and prints the settings of all sources, roughly as NAME:VALUE.
print_settings() {
  printf '%s ' "$@" "storage=$KVORUM_STORAGE" "storage=$ETCD_STORAGE" \
    "max-request-bytes=$KVORUM_MAX_REQUEST_BYTES" "max-request-bytes=$ETCD_MAX_REQUEST_BYTES" | tr '= ' '::'
  _kv_settings= _kv_previous=
  for _kv_option; do
    case $_kv_previous in -config-file | --config-file) _kv_settings=$_kv_option ;; esac
    case $_kv_option in -config-file=* | --config-file=*) _kv_settings=${_kv_option#*=} ;; esac
    _kv_previous=$_kv_option
  done
  for _kv_settings in "$_kv_settings" "$KVORUM_CONFIG_FILE" "$ETCD_CONFIG_FILE" "$_kv_home/conf/defaults.yml"; do
    [ -e "$_kv_settings" ] || continue
    # A pipe can be read only once, so it may name any storage.
    case $_kv_settings in /dev/stdin | /dev/fd/*) false ;; *) [ -f "$_kv_settings" ] ;; esac || { echo storage:memory && return; }
    sed 's/#.*//' <"$_kv_settings" | tr -d " \t\r\n\"'"
  done
}

# G1 gives a value of over 2 MiB whole regions of 4 MiB, up to twice what the member's limits count for it. The memory storage may
# fill two thirds of the heap, which leaves no room even for the gaps between smaller values.
needs_tight_packing() {
  print_settings "$@" | tr -d _ | grep -Eqi 'storage:memory|max-request-bytes:\+?([2-9][0-9]{6}|[0-9]{8}|0[xob]|[0-9.]+e\+?[0-9])'
}

# Asks a JVM for its cores, memory and heap, which also shows that it accepts G1's options. Some JVMs miss a container's memory limit.
# G1 needs more address space than the serial collector, and loses compressed pointers at a slightly smaller heap.
check_room() {
  [ "$(ulimit -v)" = unlimited ] || keep_serial 'ulimit -v limits the address space'
  [ "${_kv_memory:-$((1536 << 20))}" -ge $((1536 << 20)) ] || keep_serial 'the memory limit is below 1.5 GiB'
  _kv_sizes=$(printf '%s\n' "$_kv_all" | grep -E '^-(Xmx|XX:(MaxHeapSize|MaxRAM|ErgoHeap|ActiveProcessor|.UseContainer))')
  unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
  IFS='
'
  # The JDK's class archive does not match without compact strings, so the JVM exits once it has set up its heap, in a third of the time.
  _kv_reason=$("$_kv_java" -Xms20m $_kv_sizes $_kv_g1 -Xshare:on -XX:-CompactStrings -XX:-UsePerfData \
    -XX:+PrintCommandLineFlags -Xlog:disable -Xlog:gc+init::none -version 2>&1 |
    awk -v limit="$_kv_memory" '
      function mebibytes(size) { return size ~ /G$/ ? size * 1024 : size ~ /M$/ ? size + 0 : size / 1048576 }
      function restrict(size) { if (size > 0 && (!memory || size < memory)) memory = size }
      split($0, after, " -XX:MaxRAM=") > 1 { restrict(mebibytes(after[2] + 0)) }
      /\+DisableExplicitGC/ { wrapped = 1 }
      /^CPUs:/ { cores = $4 }
      /^Memory:/ { restrict(mebibytes($2)); restrict(mebibytes(limit)) }
      /^Compressed Oops: Disabled/ { wide = 1 }
      /^Heap Max Capacity:/ { heap = mebibytes($4) }
      !/^(-XX:|Error: (Could not create|A fatal))/ { error = error " " $0 }
      END {
        if (!heap) print "the JVM does not start with this heap size and the #G1: options of jvm.options:" error
        else if (cores < 2) print "the JVM sees fewer than two cores"
        else if (heap < 1024) print "the maximum heap is below 1 GiB"
        else if (memory - heap < 512) print "less than 512 MiB of memory is left beside the heap"
        else if (wrapped) print "the java command adds -XX:+DisableExplicitGC"
        else if (wide && heap < 32768) print "G1 would have no compressed pointers"
      }')
  [ -z "$_kv_reason" ] || keep_serial "$_kv_reason"
}

# Takes the member's arguments. Prints G1's options, or "serial:" and the reason, or nothing if the operator has selected a collector.
choose_collector() (
  export LC_ALL=C
  set -f
  # The launcher has removed this line if a variable selects a collector, even the same one.
  case $_kv_options in *-XX:+UseSerialGC*) [ "$KVORUM_COLLECTOR" != serial ] ;; *) false ;; esac || exit
  # In the order in which the JVM reads them.
  _kv_all=$(printf '%s\n' $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS "$_kv_options" $KVORUM_JAVA_OPTS $_JAVA_OPTIONS | tr -d "\"'")
  _kv_g1=$(read_options '/^#G1:/!d; s/^#G1:[[:space:]]*//;')
  # Java 27 has renamed this option.
  [ "${_kv_version:-0}" -lt 27 ] || _kv_g1=$(printf '%s\n' "$_kv_g1" | sed 's/:InitiatingHeapOccupancyPercent=/:G1IHOP=/')
  if [ "$KVORUM_COLLECTOR" = g1 ]; then
    # The operator's initial heap size wins, wherever it is set.
    case $_kv_options in *-Xms20m*) ;; *) _kv_g1=$(printf '%s\n' "$_kv_g1" | grep -vx -e -XX:InitialHeapSize=64m) ;; esac
  else
    [ -n "$_kv_g1" ] || keep_serial 'jvm.options has no #G1: lines'
    check_tuning
    ! needs_tight_packing "$@" || keep_serial 'the settings select the memory storage, allow requests of 2 MB or more, or come from a pipe; with such settings, G1 can run out of heap'
    check_room
  fi
  printf '%s\n' "${_kv_g1:--XX:+UseG1GC}"
)
