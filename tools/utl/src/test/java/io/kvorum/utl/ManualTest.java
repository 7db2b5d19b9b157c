package io.kvorum.utl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page for {@code man} has what the commands say of themselves, under the name by which people call the program. */
final class ManualTest {
    @TempDir
    Path directory;

    @Test
    void thePageHasAllCommands() throws IOException {
        Manual.main(new String[] {directory.toString(), "1.2", "2026-01-01T00:00:00Z"});
        assertThat(Files.readString(directory.resolve("man1/kvorumutl.1")))
                .startsWith(
                        ".TH KVORUMUTL 1 2026-01-01 \"Kvorum 1.2\" Kvorum\n.SH \"NAME\"\nkvorumutl \\- offline tool for snapshot files")
                .contains(".SS \"snapshot restore\"\n", ".SS \"salvage\"\n.B kvorumutl salvage\n<directory>\n")
                .contains("\n.B \\-o, \\-\\-output=STRING\n")
                .contains("\\-\\-plugin\\-dir=STRING", "KVORUM_PLUGIN_DIR")
                .endsWith(".SH \"SEE ALSO\"\nkvorumctl(1), kvorum(8)\n");
    }
}
