package io.kvorum.benchmarks.replay;

import io.grpc.Status;
import io.grpc.Status.Code;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Recording;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.result.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The results of one replay, summed over its copies. Only {@link #ended} may be called from other threads. */
final class Tally {
    /** Other errors depend on the order of concurrent calls. */
    private static final Set<Code> SERVER_ERRORS = Set.of(
            Code.UNAVAILABLE,
            Code.DEADLINE_EXCEEDED,
            Code.RESOURCE_EXHAUSTED,
            Code.INTERNAL,
            Code.DATA_LOSS,
            Code.UNIMPLEMENTED);

    private static final class Row {
        final Recording calls = new Recording(List.of());
        long failed;
        long different;
    }

    private final Map<String, Row> methods = new ConcurrentSkipListMap<>();
    private final Recording all;
    private @Nullable Measurement total;

    long guards;
    long differentGuards;
    long events;
    long recordedEvents;
    long changedBytes;
    long streams;
    long keepAlives;
    long skipped;
    long lagNanos;
    long failed;
    long different;
    boolean missedEvents;
    String firstFailure = "";

    /** @param serverPids the processes whose CPU time is measured from now on */
    Tally(List<Long> serverPids) {
        all = new Recording(serverPids);
    }

    private Row row(String method) {
        return methods.computeIfAbsent(Methods.shortName(method), name -> new Row());
    }

    void ended(String method, long started) {
        long now = System.nanoTime();
        CallKind kind = CallKind.of(method);
        if (kind != CallKind.STREAM) {
            row(method).calls.success(started, now);
            // The time that a client waits for a lock says nothing about the server.
            if (kind != CallKind.LOCK) {
                all.success(started, now);
            }
        }
    }

    void compare(String method, Code recorded, Status replayed) {
        if (replayed.getCode() == recorded) {
            return;
        }
        if (SERVER_ERRORS.contains(replayed.getCode())) {
            fail(method, replayed);
        } else {
            row(method).different++;
            different++;
        }
    }

    void fail(String method, Status status) {
        row(method).failed++;
        if (failed++ == 0) {
            firstFailure = Methods.shortName(method) + ": " + status.getCode() + ": " + status.getDescription();
        }
    }

    /** The first call ends the measurement. */
    Measurement total() {
        if (total == null) {
            total = all.end(System.nanoTime());
        }
        return total;
    }

    String text() {
        List<List<Table.Cell>> rows = new ArrayList<>();
        methods.forEach(
                (method, row) -> rows.add(cells(method, row.calls.end(System.nanoTime()), row.different, row.failed)));
        rows.add(cells("all", total(), different, failed));
        var headings =
                List.of("method", "calls", "calls/s", "p50 ms", "p99 ms", "slowest ms", "other status", "failed");
        return new Table("", headings, rows).markdown()
                + format(
                        "%nDuration: %.1f s; at most %.1f s behind the requested pace%n",
                        total().seconds(), lagNanos / 1e9)
                + format("Guards that ended differently: %,d of %,d%n", differentGuards, guards)
                + format(
                        "Watch events: %,d of the recorded %,d; streams: %,d; keep-alives: %,d%n",
                        events, recordedEvents, streams, keepAlives)
                + format("Calls that cannot be replayed: %,d%n", skipped)
                + (different == 0 && events >= recordedEvents
                        ? ""
                        : format("Reads and events from before the starting state cannot match;"
                                + " 'kvorum-workload check' tells them from real differences%n"))
                + (failed == 0 ? "" : format("First failed call: %s%n", firstFailure));
    }

    private List<Table.Cell> cells(String name, Measurement calls, long otherStatus, long failures) {
        return Table.row(
                name,
                format("%,d", calls.operations()),
                format("%,.1f", calls.operations() / total().seconds()),
                format("%.2f", calls.milliseconds(50)),
                format("%.2f", calls.milliseconds(99)),
                format("%.0f", calls.milliseconds(100)),
                otherStatus,
                failures);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not a dependency.
    private static String format(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }
}
