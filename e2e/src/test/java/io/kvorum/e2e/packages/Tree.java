package io.kvorum.e2e.packages;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;

/** What a file in YAML or JSON says at a path of names and positions. */
record Tree(Object root) {
    static Tree read(Path file) throws IOException {
        try (Reader reader = Files.newBufferedReader(file)) {
            return new Tree(new Yaml().load(reader));
        }
    }

    /** The object of a kind, of several in one file. */
    static Tree read(Path file, String kind) throws IOException {
        return readAll(file).stream()
                .filter(object -> object.text("kind").equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** All objects in a file of manifests. */
    static List<Tree> readAll(Path file) throws IOException {
        try (Reader reader = Files.newBufferedReader(file)) {
            return StreamSupport.stream(new Yaml().loadAll(reader).spliterator(), false)
                    .filter(Objects::nonNull)
                    .map(Tree::new)
                    .toList();
        }
    }

    Tree at(Object... path) {
        Object place = root;
        for (Object step : path) {
            place = place instanceof Map<?, ?> map ? map.get(step) : ((List<?>) place).get((Integer) step);
        }
        return new Tree(place);
    }

    String text(Object... path) {
        return String.valueOf(at(path).root());
    }

    List<String> texts(Object... path) {
        return ((List<?>) at(path).root()).stream().map(String::valueOf).toList();
    }

    boolean has(String key) {
        return at(key).root() != null;
    }

    /** The elements of a list; empty if it is missing. */
    List<Tree> items(String key) {
        return has(key) ? ((List<?>) at(key).root()).stream().map(Tree::new).toList() : List.of();
    }

    /** The element of a list that has this {@code name}. */
    Tree named(String key, String name) {
        return items(key).stream()
                .filter(item -> item.text("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    List<String> keys(String key) {
        return ((Map<?, ?>) at(key).root())
                .keySet().stream().map(String::valueOf).toList();
    }
}
