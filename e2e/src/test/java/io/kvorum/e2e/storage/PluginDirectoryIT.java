package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.utl.OfflineProgram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** {@code kvorumutl} works on the data of a storage plug-in that only {@code --plugin-dir} provides. */
final class PluginDirectoryIT {
    @TempDir
    static Path directory;

    private record Run(int status, String text) {}

    @BeforeAll
    static void writeData() throws IOException {
        PluginJar.write(
                Files.createDirectory(directory.resolve("jars")).resolve("whole-file.jar"),
                WholeFilePlugin.class,
                "(WholeFile(Plugin|Storage)|RowMaps|RowFile).*\\.class");
        try (Kvorum server = Kvorum.embedded()
                .plugin(new WholeFilePlugin())
                .setting("storage", "whole-file")
                .setting("wal", "file")
                .dataDirectory(directory.resolve("data"))
                .port(0)
                .start()) {
            server.client().put("colour", "blue");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "inspect data",
                "hashkv data",
                "snapshot status data/member/snap/db",
                "defrag --data-dir=data",
                "salvage data --output=salvaged",
                "migrate data --output=for-etcd",
                "migrate data --output=on-mapdb --storage=mapdb"
            })
    void aCommandNeedsThePluginThatWroteTheDirectory(String command) {
        Run without = run(command);
        assertThat(without.status()).isOne();
        assertThat(without.text())
                .contains("data was written with the storage backend \"whole-file\"", "set --plugin-dir or");

        succeed(command + " --plugin-dir=jars");
    }

    @Test
    void aNewDirectoryCanUseThePlugin() {
        succeed("--plugin-dir=jars migrate data --output=etcd");
        String migrate = "migrate etcd --output=new --storage=whole-file";
        assertThat(run(migrate).text()).contains("no storage backend named \"whole-file\"", "set --plugin-dir");

        succeed(migrate + " --plugin-dir=jars");
        assertThat(succeed("inspect new --plugin-dir=jars")).contains("whole-file");
    }

    @Test
    void aMissingPluginDirectoryIsNamed() {
        Run run = run("inspect data --plugin-dir=typo");

        assertThat(run.status()).isOne();
        assertThat(run.text()).contains(directory.resolve("typo").toString());
    }

    @Test
    void aPluginsWarningsAreLogged() {
        succeed("inspect data --plugin-dir=jars");

        assertThat(LoggerFactory.getLogger("com.example.Storage").isWarnEnabled())
                .isTrue();
        assertThat(LoggerFactory.getLogger("io.kvorum.Example").isWarnEnabled()).isFalse();
    }

    @Test
    void theShellCompletesTheFlag() {
        assertThat(succeed("completion bash")).contains("--plugin-dir");
    }

    private static String succeed(String line) {
        Run run = run(line);
        assertThat(run.status()).as(run.text()).isZero();
        return run.text();
    }

    private static Run run(String line) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        Output out = Output.standard(text);
        int status = OfflineProgram.run(new Invocation(
                "kvorumutl",
                List.of(line.split(" ")),
                Map.of(),
                directory,
                InputStream.nullInputStream(),
                out,
                Output.error(text, out),
                new NoProcess()));
        return new Run(status, text.toString(StandardCharsets.UTF_8));
    }
}
