package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.TestClients;
import io.kvorum.examples.jsonlines.JsonLinesPlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.spi.export.SnapshotReason;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exporters in a whole server, with real threads and files. */
final class ExporterExampleTest {
    @TempDir
    Path directory;

    @Test
    void theExampleWritesEachChangeOnceAcrossARestart() {
        Path changes = directory.resolve("changes");
        Kvorum.Builder builder = Kvorum.embedded()
                .plugin(new JsonLinesPlugin())
                .dataDirectory(directory.resolve("data"))
                .setting("exporters", "json-lines")
                .setting("exporter-json-lines-directory", changes.toString())
                .clientOptions(client -> client.timeout(TestClients.TIMEOUT))
                .port(0);
        try (Kvorum server = builder.start()) {
            server.client().put("foo", "bar");
            awaitExport(changes, 2);
        }
        try (Kvorum server = builder.start()) {
            server.client().put("foo", "baz");
            awaitExport(changes, 3);
        }

        assertThat(lines(changes))
                .containsExactly(
                        "{\"type\":\"RESET\"}",
                        "{\"type\":\"PUT\",\"revision\":2,\"key\":\"Zm9v\",\"value\":\"YmFy\"}",
                        "{\"type\":\"PUT\",\"revision\":3,\"key\":\"Zm9v\",\"value\":\"YmF6\"}");
    }

    /** A member that stops exports its backlog for a limited time only. */
    private static void awaitExport(Path changes, long revision) {
        Await.until(
                () -> "the export of revision " + revision,
                () -> Files.isDirectory(changes)
                        && lines(changes).stream().anyMatch(line -> line.contains("\"revision\":" + revision + ",")));
    }

    private static List<String> lines(Path changes) {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(changes)) {
            for (Path file : files.sorted().toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return lines;
    }

    @Test
    void aBlockedExporterDoesNotBlockClientsAndThenGetsAGap() {
        BlockedExporter exporter = new BlockedExporter();
        try (Kvorum server = Kvorum.embedded()
                .plugin(new BlockedPlugin(exporter))
                .inMemory()
                .setting("exporters", "blocked")
                .setting("export-history-bytes", "65536")
                .clientOptions(client -> client.timeout(TestClients.TIMEOUT))
                .port(0)
                .start()) {
            Await.until(() -> "the first snapshot", () -> !exporter.reasons.isEmpty());
            for (int i = 0; i < 20; i++) {
                server.client().put("key", "x".repeat(10_000));
            }
            exporter.unblocked.complete(null);
            Await.until(() -> "the second snapshot", () -> exporter.reasons.size() == 2);
        }

        assertThat(exporter.reasons).containsExactly(SnapshotReason.NEW, SnapshotReason.GAP);
    }

    private static final class BlockedExporter implements Exporter {
        final List<SnapshotReason> reasons = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> unblocked = new CompletableFuture<>();

        @Override
        public List<ExportPosition> start(ExportSession session) {
            return List.of();
        }

        @Override
        public void snapshot(ExportSnapshot snapshot) {
            reasons.add(snapshot.reason());
            unblocked.join();
            snapshot.close();
        }

        @Override
        public void export(List<ExportedEntry> entries) {}
    }

    private record BlockedPlugin(Exporter exporter) implements KvorumPlugin, ExporterFactory {
        @Override
        public String name() {
            return "blocked";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ExporterFactory> exporterFactories() {
            return List.of(this);
        }

        @Override
        public Exporter create(Config config, ExporterContext context) {
            return exporter;
        }
    }
}
