package io.kvorum.archive;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.TimelineWriter;
import io.kvorum.spi.config.Config;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The periodic work on an archive. Every step is safe to interrupt, to repeat, and to run on two members at once. Background lane. */
final class Maintenance {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /** A shorter log replays so quickly that it does not justify an early base snapshot. */
    private static final long SHORT_LOG_BYTES = 256 << 20;

    private final TimelineWriter writer;
    private final Archive archive;
    private final ArchiveMetrics metrics;
    private final Duration baseInterval;
    private final Duration hashInterval;
    private final Retention retention;
    private long hashRequestedMilliseconds;

    Maintenance(TimelineWriter writer, Config config, ArchiveMetrics metrics) {
        this.writer = writer;
        this.archive = writer.archive();
        this.metrics = metrics;
        this.baseInterval = config.get(ArchiveSettings.BASE_INTERVAL);
        this.hashInterval = config.get(ArchiveSettings.HASH_INTERVAL);
        long maxBytes = config.get(ArchiveSettings.MAX_BYTES);
        this.retention =
                new Retention(config.get(ArchiveSettings.RETENTION), maxBytes == 0 ? Long.MAX_VALUE : maxBytes);
    }

    Duration period() {
        return Collections.min(List.of(PERIOD, baseInterval, hashInterval));
    }

    void deleteOld(long now) throws IOException {
        List<Inventory> all = archive.inventories();
        metrics.observe(all);
        for (Retention.Chain chain : retention.expired(all, writer.timeline(), now)) {
            delete(chain.objects());
            if (chain.isLast()) {
                TimelineWriter.deleteMarker(archive, chain.timeline());
            }
        }
    }

    /** The timeline's objects, unless they no longer suffice to restore the entry with this index. */
    Optional<Inventory> inventoryReaching(long index) throws IOException {
        return Optional.of(archive.inventory(writer.timeline()))
                .filter(own -> own.isRecoverable() && own.end().index() >= index);
    }

    boolean isBaseDue(Inventory own, long now) {
        ArchiveObject base = own.newestBase();
        long logBytes = Inventory.chain(own.segments(), base.last()).stream()
                .mapToLong(ArchiveObject::bytes)
                .sum();
        boolean longLog = logBytes > Math.max(2 * base.bytes(), Math.min(SHORT_LOG_BYTES, retention.maxBytes() / 4));
        return logBytes > 0 && (longLog || now - timeOf(base) >= baseInterval.toMillis());
    }

    /** Whether a hash is due. Counts as an attempt, because a compaction can prevent the hash. */
    boolean takeHashTurn(Inventory own, long now) {
        ArchiveObject last = own.hashes().isEmpty()
                ? own.newestBase()
                : own.hashes().get(own.hashes().size() - 1);
        if (last.last() >= own.end().index()
                || now - Math.max(timeOf(last), hashRequestedMilliseconds) < hashInterval.toMillis()) {
            return false;
        }
        hashRequestedMilliseconds = now;
        return true;
    }

    private long timeOf(ArchiveObject object) {
        return Math.max(
                writer.timeline().createdMilliseconds(), object.position().wallMilliseconds());
    }

    void merge(Inventory own) throws IOException {
        for (Merge merge : Merge.plan(own)) {
            writer.writeMerged(merge.first(), merge.last());
            delete(own.segments().stream().filter(merge::replaces).toList());
        }
    }

    private void delete(List<ArchiveObject> objects) throws IOException {
        for (ArchiveObject object : objects) {
            archive.store().delete(object.name());
        }
    }

    void failed(String action, Exception failure) {
        metrics.countFailure();
        LOG.warn("cannot {} in the archive, and will retry: {}", action, failure.toString());
    }
}
