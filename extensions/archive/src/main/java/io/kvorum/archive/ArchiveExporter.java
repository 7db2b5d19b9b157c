package io.kvorum.archive;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.Timeline;
import io.kvorum.archive.format.TimelineWriter;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.SnapshotReason;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which timeline a session writes. It continues one only if the server finds that timeline's end in its own history. After a
 * restore, and after a gap that hides whether there was one, it starts a new timeline.
 */
final class ArchiveExporter implements Exporter {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveExporter.class);

    /** Each costs a few listings. More than one, because the newest timeline may have been abandoned by a deposed leader. */
    private static final int CANDIDATES_MAX = 3;

    private final Archive archive;
    private final Config config;
    private final NodeRuntime runtime;
    private final long clusterId;
    private final ArchiveMetrics metrics;
    private final Map<ExportPosition, Timeline> candidates = new LinkedHashMap<>();
    private @Nullable ExportSession session;
    private @Nullable OpenTimeline open;

    ArchiveExporter(Archive archive, Config config, ExporterContext context) {
        this.archive = archive;
        this.config = config;
        this.runtime = context.runtime();
        this.clusterId = context.clusterId();
        this.metrics = new ArchiveMetrics(runtime.metrics());
    }

    @Override
    public Duration batchInterval() {
        return config.get(ArchiveSettings.INTERVAL);
    }

    @Override
    public List<ExportPosition> start(ExportSession started) throws IOException {
        session = started;
        List<Timeline> all = archive.timelines();
        refuseForeign(all);
        candidates.clear();
        for (int i = all.size() - 1; i >= 0 && candidates.size() < CANDIDATES_MAX; i--) {
            Timeline timeline = all.get(i);
            if (timeline.clusterId() == clusterId) {
                Inventory inventory = archive.inventory(timeline);
                if (inventory.isRecoverable()) {
                    if (!hasSameKey(timeline)) {
                        break;
                    }
                    candidates.putIfAbsent(inventory.end(), timeline);
                }
            }
        }
        return List.copyOf(candidates.keySet());
    }

    private void refuseForeign(List<Timeline> all) throws ArchiveException {
        String previous = config.get(ArchiveSettings.PREVIOUS_CLUSTER);
        long ancestor = previous.isEmpty() ? clusterId : Long.parseUnsignedLong(previous, 16);
        if (!all.isEmpty()
                && all.stream().noneMatch(each -> each.clusterId() == clusterId || each.clusterId() == ancestor)) {
            String owner = Long.toHexString(all.get(all.size() - 1).clusterId());
            throw new ArchiveException("the archive belongs to cluster " + owner + ", and this is cluster "
                    + Long.toHexString(clusterId) + "; choose another location with --archive, or set"
                    + " --archive-previous-cluster=" + owner + " if this cluster was restored from that one");
        }
    }

    private boolean hasSameKey(Timeline timeline) throws IOException {
        try {
            archive.checkKey(timeline);
            return true;
        } catch (ArchiveException otherKey) {
            LOG.warn("cannot continue timeline {} of the archive: {}", timeline.id(), otherKey.getMessage());
            return false;
        }
    }

    @Override
    public void resume(ExportPosition position) {
        Timeline timeline = Objects.requireNonNull(candidates.get(position));
        LOG.info("continuing timeline {} of the archive at revision {}", timeline.id(), position.revision());
        open(new TimelineWriter(archive, timeline, runtime.secureRandom()), position)
                .resume();
    }

    @Override
    public void snapshot(ExportSnapshot snapshot) throws IOException {
        if (snapshot.reason() == SnapshotReason.REQUESTED) {
            current().store(snapshot);
            return;
        }
        TimelineWriter writer;
        try {
            stop();
            writer = TimelineWriter.create(
                    archive, clusterId, runtime.clock().wallMilliseconds(), runtime.secureRandom());
        } catch (IOException | RuntimeException failure) {
            snapshot.close();
            throw failure;
        }
        LOG.info(
                "starting timeline {} of the archive at revision {}",
                writer.timeline().id(),
                snapshot.position().revision());
        open(writer, snapshot.position()).begin(snapshot);
    }

    private OpenTimeline open(TimelineWriter writer, ExportPosition position) {
        open = new OpenTimeline(
                writer, position, Objects.requireNonNull(session), runtime, new Maintenance(writer, config, metrics));
        return open;
    }

    private OpenTimeline current() {
        return Objects.requireNonNull(open, "the session has neither resumed nor received a snapshot");
    }

    @Override
    public void export(List<ExportedEntry> entries) throws IOException {
        current().append(entries);
    }

    @Override
    public void flush() throws IOException {
        if (open != null) {
            open.awaitFirstBase();
            open.close();
        }
    }

    @Override
    public void stop() {
        if (open != null) {
            open.close();
            open = null;
        }
    }

    @Override
    public void close() {
        archive.store().close();
    }
}
