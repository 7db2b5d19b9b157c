package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds a field or an enum value by its name in any case: {@code RangeEnd}, {@code RANGE_END} and {@code range-end} all mean
 * {@code range_end}. An exact name takes a single lookup. Immutable.
 */
final class Spellings<T> {
    private final Map<String, T> exact = new HashMap<>();
    private final Map<String, List<T>> folded = new HashMap<>();

    Spellings(List<T> elements, Function<T, List<String>> names) {
        for (T element : elements) {
            names.apply(element).forEach(name -> exact.put(name, element));
            names.apply(element).stream()
                    .map(Spellings::fold)
                    .distinct()
                    .forEach(name -> folded.computeIfAbsent(name, first -> new ArrayList<>())
                            .add(element));
        }
    }

    /**
     * Returns null for an unknown name.
     *
     * @param in gives the position for an error
     * @throws JsonSyntaxException if the name is not exact, and fits several elements
     */
    @Nullable
    T find(String name, JsonParser in) {
        T found = exact.get(name);
        if (found != null) {
            return found;
        }
        List<T> similar = folded.getOrDefault(fold(name), List.of());
        if (similar.size() > 1) {
            throw JsonSyntaxException.at(
                    in,
                    "the name \"" + MessageReader.shortened(name) + "\" is ambiguous; spell it as in the .proto file");
        }
        return similar.isEmpty() ? null : similar.get(0);
    }

    /** Keeps a leading underscore, with which clients mark fields of their own, such as {@code _id}. */
    private static String fold(String name) {
        String letters = name.replace("_", "").replace("-", "").toLowerCase(Locale.ROOT);
        return name.startsWith("_") ? "_" + letters : letters;
    }
}
