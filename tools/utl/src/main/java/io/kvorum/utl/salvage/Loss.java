package io.kvorum.utl.salvage;

import com.google.gson.JsonObject;
import java.util.Map;
import java.util.TreeMap;

/**
 * Something that is not in the new directory.
 *
 * @param kind what it is, for programs
 * @param sentence the same for people
 * @param details numbers and texts for programs
 */
public record Loss(String kind, String sentence, Map<String, Object> details) {
    static Loss of(String kind, String sentence) {
        return new Loss(kind, sentence, Map.of());
    }

    Loss with(String name, Object value) {
        Map<String, Object> more = new TreeMap<>(details);
        more.put(name, value);
        return new Loss(kind, sentence, more);
    }

    /** One line. */
    String json() {
        JsonObject line = new JsonObject();
        line.addProperty("lost", kind);
        details.forEach((name, value) -> {
            if (value instanceof Number number) {
                line.addProperty(name, number);
            } else {
                line.addProperty(name, value.toString());
            }
        });
        line.addProperty("text", sentence);
        return line.toString();
    }
}
