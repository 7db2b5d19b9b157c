package io.kvorum.engine.export;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.state.mvcc.CheckpointFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves the acknowledged positions in the background. Losing them costs only duplicates or a snapshot, so failures are not fatal. */
final class PositionFile {
    private static final Logger LOG = LoggerFactory.getLogger(PositionFile.class);

    private final CheckpointFile file;
    private final AtomicReference<@Nullable Bytes> unsaved = new AtomicReference<>();
    private final Lane lane;
    private final Signal saving;

    PositionFile(CheckpointFile file, Lane lane) {
        this.file = file;
        this.lane = lane;
        this.saving = lane.signal(this::write);
    }

    /** Blocks for the disk. */
    Map<String, ExportPosition> load() {
        try {
            if (file.size() == 0) {
                return Map.of();
            }
            try (InputStream in = file.read()) {
                return PositionCodec.decode(Bytes.wrap(in.readAllBytes()));
            }
        } catch (IOException failure) {
            LOG.warn(
                    "cannot read the exporters' saved positions; they may restart from a snapshot: {}",
                    failure.toString());
            return Map.of();
        }
    }

    void save(Map<String, ExportPosition> positions) {
        unsaved.set(PositionCodec.encode(positions));
        saving.raise();
    }

    /** Runs a task once the positions passed to {@link #save} are written. */
    void afterSaving(Runnable task) {
        lane.offer(() -> {
            write();
            task.run();
        });
    }

    private void write() {
        Bytes content = unsaved.getAndSet(null);
        if (content == null) {
            return;
        }
        try {
            file.deleteDraft();
            try (OutputStream out = file.appendToDraft()) {
                out.write(content.toByteArray());
            }
            file.commitDraft();
        } catch (IOException failure) {
            LOG.warn("cannot save the exporters' positions; check the data directory: {}", failure.toString());
        }
    }
}
