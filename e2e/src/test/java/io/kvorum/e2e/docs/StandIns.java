package io.kvorum.e2e.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * What commands of the pages need to be run by a test: machines that a page names are this one, and ids are those that there are.
 * The file says how it is written.
 */
final class StandIns {
    static final Path FILE = Path.of("src/test/resources/pages/stand-ins.txt");

    private static final String ARROW = " → ";
    private static final String NOT_RUN = "not run: ";

    private final Map<String, String> texts = new LinkedHashMap<>();
    private final TreeSet<String> unused;

    StandIns() {
        try {
            for (String line : Files.readAllLines(FILE)) {
                if (!line.startsWith("#") && !line.isBlank()) {
                    int arrow = line.indexOf(ARROW);
                    texts.put(line.substring(0, arrow), line.substring(arrow + ARROW.length()));
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        unused = new TreeSet<>(texts.keySet());
    }

    /** What is run; empty if none of it can be. */
    String of(PageCommand command) {
        String text = command.text();
        for (Map.Entry<String, String> entry : texts.entrySet()) {
            boolean wholly = entry.getValue().startsWith(NOT_RUN);
            if (wholly ? text.startsWith(entry.getKey()) : text.contains(entry.getKey())) {
                unused.remove(entry.getKey());
                text = wholly ? "" : text.replace(entry.getKey(), entry.getValue());
            }
        }
        return text;
    }

    /** What stands in the file, but on no page any more. */
    List<String> unused() {
        return List.copyOf(unused);
    }
}
