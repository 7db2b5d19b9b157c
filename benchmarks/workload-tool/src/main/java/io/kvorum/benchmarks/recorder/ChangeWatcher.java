package io.kvorum.benchmarks.recorder;

import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Watches all keys, to record the order of writes, the expiry of leases, and writes that bypass the proxy. Resumes after failures, and
 * notes when the member is unreachable, because clients then send their calls elsewhere.
 */
final class ChangeWatcher {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final long PROBE_INTERVAL_MICROS = 1_000_000;

    private final Endpoint source;
    private final EntryQueue entries;
    private final Duration memberTimeout;
    private final AtomicBoolean reachable = new AtomicBoolean(true);
    private final Thread thread = new Thread(this::run, "recording-watch");
    private volatile long revision;
    private volatile long lastNeeded = Long.MAX_VALUE;
    private volatile boolean watching = true;

    ChangeWatcher(Endpoint source, long startRevision, EntryQueue entries, Duration memberTimeout) {
        this.memberTimeout = memberTimeout;
        this.source = source;
        this.entries = entries;
        revision = startRevision;
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits for the changes up to the server's current revision, and returns whether they have arrived. */
    boolean catchUp() throws InterruptedException {
        if (!probe()) {
            return false;
        }
        try {
            lastNeeded = serverRevision();
        } catch (StatusRuntimeException unknown) {
            // The server has no leader, or now requires a login.
            return watching;
        }
        thread.join(TimeUnit.SECONDS.toMillis(30));
        return revision >= lastNeeded;
    }

    private void run() {
        try {
            while (isNeeded()) {
                try {
                    if (probe()) {
                        serverRevision();
                        follow();
                    }
                } catch (StatusRuntimeException failure) {
                    watching = false;
                }
                if (isNeeded()) {
                    Thread.sleep(PAUSE.toMillis());
                    source.forgetTokens();
                    source.reconnect();
                }
            }
        } catch (InterruptedException stopped) {
            watching = false;
        }
    }

    private boolean probe() {
        boolean responds = source.isReachable(memberTimeout);
        if (reachable.getAndSet(responds) && !responds) {
            entries.missed("the member was unreachable after revision " + revision);
        }
        return responds;
    }

    /** Ends the recording if the server has lost revisions, because it will use their numbers again. */
    private long serverRevision() {
        long seen = revision;
        long current = source.revision();
        if (current < seen) {
            entries.end(Completeness.REVISION_WENT_BACK, "");
        }
        return current;
    }

    private boolean isNeeded() {
        return revision < lastNeeded && !entries.hasEnded();
    }

    private void follow() {
        try (Exchange stream =
                new Exchange(source, Entry.ADMINISTRATOR, Methods.WATCH, Endpoint.watchAll(revision + 1))) {
            long probed = entries.micros();
            do {
                if (stream.next(PAUSE) instanceof WatchResponse response) {
                    watching = !response.getCanceled();
                    add(response);
                    if (!watching) {
                        return;
                    }
                }
                if (entries.micros() - probed > PROBE_INTERVAL_MICROS) {
                    probed = entries.micros();
                    probe();
                }
            } while (isNeeded() && reachable.get());
        }
    }

    private void add(WatchResponse response) {
        if (response.getCompactRevision() > 0) {
            entries.end(Completeness.CHANGES_LOST, "");
        }
        response.getEventsList().stream()
                .collect(Collectors.groupingBy(
                        event -> event.getKv().getModRevision(), TreeMap::new, Collectors.toList()))
                .forEach(this::add);
    }

    private void add(long changed, List<Event> events) {
        if (changed != revision + 1) {
            entries.end(Completeness.CHANGES_LOST, "");
        }
        entries.add(
                new Entry.Change(entries.micros(), changed, events),
                events.stream().mapToLong(Event::getSerializedSize).sum());
        revision = changed;
    }
}
