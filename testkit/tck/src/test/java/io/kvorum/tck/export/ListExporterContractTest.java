package io.kvorum.tck.export;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An exporter that buffers entries and appends them to a list. Subclasses give it a flaw. */
class ListExporterContractTest extends ExporterContract {
    enum Flaw {
        NONE,
        ACKNOWLEDGES_ITS_BUFFER,
        DOES_NOT_FLUSH,
        TRUNCATES_ON_RESUME,
        OVERWRITES_ITS_SUCCESSOR,
        LEAVES_SNAPSHOTS_OPEN,
        NEVER_RECONNECTS
    }

    private final List<Long> destination = new ArrayList<>();
    private boolean available = true;

    Flaw flaw() {
        return Flaw.NONE;
    }

    @Override
    protected ExporterFactory factory() {
        return new ExporterFactory() {
            @Override
            public String name() {
                return "list";
            }

            @Override
            public Exporter create(Config config, ExporterContext context) {
                return new ListExporter();
            }
        };
    }

    @Override
    protected Collection<Long> storedRevisions() {
        return destination;
    }

    @Override
    protected boolean setAvailable(boolean now) {
        available = now;
        return true;
    }

    private final class ListExporter implements Exporter {
        private final List<ExportPosition> buffer = new ArrayList<>();
        private @Nullable ExportSession session;
        private boolean broken;
        private int ownEnd;

        @Override
        public List<ExportPosition> start(ExportSession started) throws IOException {
            broken = !available || (broken && flaw() == Flaw.NEVER_RECONNECTS);
            if (broken) {
                throw new IOException("not connected");
            }
            session = started;
            ownEnd = destination.size();
            return started.acknowledged().stream().toList();
        }

        @Override
        public void resume(ExportPosition position) {
            if (flaw() == Flaw.TRUNCATES_ON_RESUME) {
                destination.removeIf(revision -> revision > position.revision());
            }
        }

        @Override
        public void snapshot(ExportSnapshot snapshot) {
            if (flaw() != Flaw.LEAVES_SNAPSHOTS_OPEN) {
                snapshot.close();
            }
        }

        @Override
        public void export(List<ExportedEntry> entries) {
            entries.forEach(entry -> buffer.add(entry.position()));
            if (flaw() == Flaw.ACKNOWLEDGES_ITS_BUFFER) {
                acknowledgeBuffer();
            }
            if (buffer.size() >= 8) {
                store();
            }
        }

        @Override
        public void flush() {
            if (!buffer.isEmpty() && flaw() != Flaw.DOES_NOT_FLUSH) {
                store();
            }
        }

        private void store() {
            if (flaw() == Flaw.OVERWRITES_ITS_SUCCESSOR) {
                destination.subList(ownEnd, destination.size()).clear();
            }
            buffer.forEach(position -> destination.add(position.revision()));
            ownEnd = destination.size();
            acknowledgeBuffer();
            buffer.clear();
        }

        private void acknowledgeBuffer() {
            Objects.requireNonNull(session).acknowledge(buffer.get(buffer.size() - 1));
        }

        @Override
        public void stop() {
            buffer.clear();
        }
    }
}
