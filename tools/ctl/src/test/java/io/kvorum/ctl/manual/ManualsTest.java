package io.kvorum.ctl.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages for {@code man} have all that the commands and settings say, and no fault that its programs know of. */
final class ManualsTest {
    private static final String SETTINGS = """
            # Settings

            A setting is a **flag** (`--name=n1`), or a [variable](x.md).

            ## Member

            | flag | type | default | meaning |
            |---|---|---|---|
            | `name` | text | `default` | Name, for people. |
            | `mode` | a \\| b | | One of \\<two>. |
            """;

    @TempDir
    Path directory;

    private Path program;
    private Path server;

    @BeforeEach
    void writePages() throws Exception {
        Path settings = Files.writeString(directory.resolve("settings.md"), SETTINGS);
        Manuals.main(new String[] {directory.toString(), settings.toString(), "1.2", "2026-01-01T00:00:00Z"});
        program = directory.resolve("man1/kvorumctl.1");
        server = directory.resolve("man8/kvorum.8");
    }

    @Test
    void pagesAreWhole() throws Exception {
        assertThat(Files.readString(program))
                .startsWith(".TH KVORUMCTL 1 2026-01-01 \"Kvorum 1.2\" Kvorum\n")
                .contains(".SS \"alarm list\"\n")
                .contains("\n.B \\-w, \\-\\-write\\-out=STRING\n")
                .doesNotContain("etcdctl put");
        assertThat(Files.readString(server))
                .contains("A setting is a flag (\\-\\-name=n1), or a variable.\n")
                .contains(".TP\n.B \\-\\-name=text\nName, for people. Default: default.\n")
                .contains(".TP\n.B \\-\\-mode=a | b\nOne of <two>.\n");
    }

    @Test
    @Tag("slow")
    void formattersHaveNoWarnings() throws Exception {
        for (Path page : List.of(program, server)) {
            assertThat(warnings("mandoc", "-Tlint", page.toString())).isEmpty();
            assertThat(warnings("groff", "-man", "-ww", "-z", page.toString())).isEmpty();
        }
    }

    private static String warnings(String... command) throws Exception {
        boolean isThere = Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, command[0])));
        assumeTrue(isThere, command[0] + " is not installed");
        Process process = new ProcessBuilder(new ArrayList<>(List.of(command)))
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
