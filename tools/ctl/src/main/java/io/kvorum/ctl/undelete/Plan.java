package io.kvorum.ctl.undelete;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.Output;
import io.kvorum.cli.extract.KeyFile;
import io.kvorum.cli.process.Progress;
import io.kvorum.cli.text.Quoted;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares the past keys with the present ones. It is only a forecast: {@link GuardedWriter} checks each key again. */
final class Plan {
    private static final int CACHED_LEASES = 10_000;

    private enum Outcome {
        RESTORE(true, "to restore"),
        RESTORE_WITH_LEASE(true, "to restore with the original lease"),
        RESTORE_WITHOUT_LEASE(true, "to restore without a lease, because it has expired"),
        EXPIRED(false, "skipped: lease expired or revoked (see --" + Undelete.RESTORE_EXPIRED + ")"),
        WRITTEN(false, "skipped: written since"),
        UNCHANGED(false, "skipped: not deleted");

        private final boolean restores;
        private final String text;

        Outcome(boolean restores, String text) {
            this.restores = restores;
            this.text = text;
        }
    }

    private final ClusterKeys cluster;
    private final boolean restoreExpired;
    private final KeyFile missing;
    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private final Map<Long, Boolean> liveLeases = new HashMap<>();
    private @Nullable KeyValue nextPast;
    private long compared;
    private long size;

    /** @param missing receives the pairs to restore */
    Plan(ClusterKeys cluster, boolean restoreExpired, KeyFile missing) {
        this.cluster = cluster;
        this.restoreExpired = restoreExpired;
        this.missing = missing;
    }

    void compare(KeyFile past, Progress progress) throws IOException {
        // Leases are looked up afterwards, so that the lookups do not count against the timeout of a page.
        KeyFile absent = new KeyFile(missing.path().resolveSibling("absent"));
        try (KeyFile.Reader pairs = past.open();
                KeyFile.Writer out = absent.create()) {
            nextPast = pairs.next();
            cluster.readPresent(present -> {
                skipTo(present, pairs, out);
                progress.count(++compared, 0, "keys compared");
            });
            for (; nextPast != null; nextPast = pairs.next()) {
                out.add(nextPast);
            }
        }
        try (KeyFile.Reader pairs = absent.open();
                KeyFile.Writer out = missing.create()) {
            for (KeyValue pair = pairs.next(); pair != null; pair = pairs.next()) {
                addAbsent(pair, out);
                progress.count(++compared, 0, "keys compared");
            }
        }
    }

    private void skipTo(KeyValue present, KeyFile.Reader pairs, KeyFile.Writer absent) {
        for (; nextPast != null; nextPast = pairs.next()) {
            int order = ByteString.unsignedLexicographicalComparator().compare(nextPast.getKey(), present.getKey());
            if (order > 0) {
                return;
            } else if (order < 0) {
                absent.add(nextPast);
            } else {
                count(nextPast.getModRevision() == present.getModRevision() ? Outcome.UNCHANGED : Outcome.WRITTEN);
            }
        }
    }

    private void addAbsent(KeyValue pair, KeyFile.Writer out) {
        if (pair.getLease() == 0 || isAlive(pair.getLease())) {
            count(pair.getLease() == 0 ? Outcome.RESTORE : Outcome.RESTORE_WITH_LEASE);
            out.add(pair);
        } else if (restoreExpired) {
            count(Outcome.RESTORE_WITHOUT_LEASE);
            out.add(pair.toBuilder().clearLease().build());
        } else {
            count(Outcome.EXPIRED);
        }
    }

    private boolean isAlive(long lease) {
        if (liveLeases.size() == CACHED_LEASES) {
            liveLeases.clear();
        }
        return liveLeases.computeIfAbsent(lease, id -> timeToLive(id) >= 0);
    }

    private long timeToLive(long lease) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        return cluster.session()
                .ask("etcdserverpb.Lease/LeaseTimeToLive", request, LeaseTimeToLiveResponse.parser())
                .getTTL();
    }

    private void count(Outcome outcome) {
        counts.merge(outcome, 1L, Long::sum);
        size += outcome.restores ? 1 : 0;
    }

    /** The number of keys to restore. */
    long size() {
        return size;
    }

    /** Prints the first keys to restore, and the totals. */
    void print(Output out, long keysShown) throws IOException {
        try (KeyFile.Reader pairs = missing.open()) {
            long shown = 0;
            for (KeyValue pair = pairs.next(); pair != null && shown++ < keysShown; pair = pairs.next()) {
                out.line("  + " + Quoted.quote(pair.getKey().toByteArray()));
            }
        }
        if (size > keysShown) {
            out.line("  and " + (size - keysShown) + " more; --dry-run lists them all");
        }
        counts.forEach((outcome, count) -> out.line(keys(count) + " " + outcome.text));
        if (counts.isEmpty()) {
            out.line("No key had this prefix at that revision");
        }
    }

    static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }
}
