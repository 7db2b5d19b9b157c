package io.kvorum.promises;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.yaml.snakeyaml.Yaml;

/** The paths of the Helm chart's values, such as {@code tls.secret}. */
final class ChartNames implements Names {
    private static final Path VALUES = Path.of("../distribution/src/main/chart/values.yaml");

    @Override
    public SortedSet<String> present() {
        SortedSet<String> names = new TreeSet<>();
        try {
            add(names, "", new Yaml().load(Files.readString(VALUES)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return names;
    }

    private static void add(SortedSet<String> names, String prefix, Map<?, ?> values) {
        values.forEach((key, value) -> {
            names.add(prefix + key);
            if (value instanceof Map<?, ?> nested) {
                add(names, prefix + key + ".", nested);
            }
        });
    }
}
