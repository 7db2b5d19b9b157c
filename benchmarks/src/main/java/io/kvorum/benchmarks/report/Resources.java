package io.kvorum.benchmarks.report;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The text files of this package. */
final class Resources {
    private Resources() {}

    static String text(String name) throws IOException {
        try (InputStream content = Objects.requireNonNull(Resources.class.getResourceAsStream(name), name)) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
