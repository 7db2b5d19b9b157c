package io.kvorum.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the project's files. It never enters build output, which modules that are built in parallel keep changing. */
public final class SourceTree {
    private SourceTree() {}

    /** All regular files below {@code directory}, sorted, except those in {@code target} and {@code .git}. */
    public static List<Path> files(Path directory) {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isRegularFile(entry)) {
                    files.add(entry);
                } else if (Files.isDirectory(entry) && !entry.endsWith("target") && !entry.endsWith(".git")) {
                    files.addAll(files(entry));
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return files;
    }
}
