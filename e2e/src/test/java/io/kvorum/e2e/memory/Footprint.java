package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a member's process holds: the live instances of each class, which include its timers, and some gauges.
 *
 * @param amounts by the name of the class or gauge
 */
record Footprint(Map<String, Long> amounts) {
    static final String HEAP_BYTES = "heap bytes";
    static final String OTHER_BYTES = "native bytes that the JVM allocated for libraries";
    static final List<String> GAUGES = List.of(
            "jvm_threads_current",
            "process_open_fds",
            "kvorum_client_memory_bytes",
            "etcd_mvcc_db_open_read_transactions",
            "etcd_debugging_mvcc_watcher_total",
            "etcd_debugging_mvcc_watch_stream_total",
            "etcd_server_proposals_pending");

    private static final Pattern CLASS = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");

    /** The member needs {@code -XX:NativeMemoryTracking}, whose category "Other" has the direct buffers. */
    static Footprint of(TestMember member, Path directory) {
        Map<String, Long> amounts = new TreeMap<>();
        String histogram = jcmd(member, directory, "GC.class_histogram");
        CLASS.matcher(histogram)
                .results()
                .forEach(line -> amounts.merge(line.group(2), Long.parseLong(line.group(1)), Long::sum));
        amounts.put(HEAP_BYTES, number(histogram, "Total +\\d+ +(\\d+)"));
        amounts.put(
                OTHER_BYTES, number(jcmd(member, directory, "VM.native_memory"), "Other \\(reserved=(\\d+)KB") << 10);
        GAUGES.forEach(gauge -> amounts.put(gauge, Http.metric(member.endpoint(), gauge)));
        return new Footprint(amounts);
    }

    private static long number(String text, String pattern) {
        return Long.parseLong(Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    private static String jcmd(TestMember member, Path directory, String command) {
        List<String> line = List.of(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "-J-XX:TieredStopAtLevel=1",
                Long.toString(member.process().pid()),
                command);
        try (ChildProcess jcmd = ChildProcess.start(line, directory, directory.resolve("jcmd.log"), Map.of())) {
            assertThat(jcmd.exitStatus()).as(jcmd::log).isZero();
            return jcmd.log();
        }
    }

    /** The amounts that have grown since then, with their growth. */
    Map<String, Long> growthSince(Footprint before) {
        Map<String, Long> growth = new TreeMap<>(amounts);
        growth.replaceAll((name, amount) -> amount - before.amounts.getOrDefault(name, 0L));
        growth.values().removeIf(amount -> amount <= 0);
        return growth;
    }
}
