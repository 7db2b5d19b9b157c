package io.kvorum.e2e.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** What the build of module {@code distribution} has made. */
final class Packages {
    private Packages() {}

    /** The file whose name has this form; the calling test is skipped if the build made none, as its profile was not asked for. */
    static Path file(String glob) throws IOException {
        return file("distribution", glob);
    }

    /** The same for another module. */
    static Path file(String module, String glob) throws IOException {
        try (Stream<Path> files =
                Files.list(Path.of("..", module, "target").toAbsolutePath().normalize())) {
            List<Path> found = files.filter(file ->
                            file.getFileSystem().getPathMatcher("glob:" + glob).matches(file.getFileName()))
                    .toList();
            Assumptions.assumeFalse(found.isEmpty(), "this build has made no " + glob);
            return found.get(0);
        }
    }
}
