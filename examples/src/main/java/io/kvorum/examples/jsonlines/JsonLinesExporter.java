package io.kvorum.examples.jsonlines;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.KeyChange;
import io.kvorum.spi.export.SnapshotReason;
import java.io.BufferedWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** Writes each key change as a line of JSON. Keys and values are in Base64, as in etcd's JSON API. */
final class JsonLinesExporter implements Exporter {
    private final Path directory;
    private ExportSession session;
    private FileOutputStream file;
    private Writer out;

    @SuppressWarnings("NullAway.Init") // start() sets the other fields
    JsonLinesExporter(Path directory) {
        this.directory = directory;
    }

    /** Each session has its own file, so a deposed leader cannot damage its successor's (EXP-4). */
    @Override
    public List<ExportPosition> start(ExportSession started) throws IOException {
        session = started;
        createDurably(directory.toAbsolutePath());
        file = new FileOutputStream(Files.createTempFile(directory, "term-" + session.term() + "-", ".jsonl")
                .toFile());
        out = new BufferedWriter(new OutputStreamWriter(file, StandardCharsets.UTF_8));
        syncDirectory(directory); // EXP-1: syncing a file does not make its name durable
        return session.acknowledged().stream().toList();
    }

    private static void createDurably(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent != null && !Files.isDirectory(path)) {
            createDurably(parent);
            Files.createDirectories(path);
            syncDirectory(parent);
        }
    }

    private static void syncDirectory(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    // region export
    @Override
    public void export(List<ExportedEntry> entries) throws IOException {
        for (ExportedEntry entry : entries) {
            for (KeyChange change : entry.changes()) {
                write(change);
            }
        }
        commit(entries.get(entries.size() - 1).position());
    }

    /** Fills a gap from the key history. If that is compacted, tells the reader to start over and writes all keys. */
    @Override
    public void snapshot(ExportSnapshot snapshot) throws IOException {
        long known = snapshot.previous().map(ExportPosition::revision).orElse(0L);
        boolean reset = snapshot.reason() != SnapshotReason.GAP || snapshot.compactRevision() > known;
        if (reset) {
            out.write("{\"type\":\"RESET\"}\n");
        }
        snapshot.forEachChange(change -> {
            if (reset || change.revision() > known) {
                write(change);
            }
        });
        snapshot.close();
        commit(snapshot.position());
    }

    private void commit(ExportPosition position) throws IOException {
        out.flush();
        file.getFD().sync();
        session.acknowledge(position);
    }
    // endregion

    private void write(KeyChange change) throws IOException {
        out.write("{\"type\":\"" + (change.isDeletion() ? "DELETE" : "PUT") + "\",\"revision\":" + change.revision()
                + ",\"key\":\"" + base64(change.key()) + "\",\"value\":\"" + base64(change.value()) + "\"}\n");
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    @Override
    public void stop() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
