package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.SettingCatalog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Values of one source, without what nobody sees in them: a file with the line ends of Windows would make each of them wrong. */
public record GivenValues(SettingCatalog catalog, Findings findings) {
    /** An empty variable or key in a file asks for nothing, and neither does one that only looks empty. */
    public Map<String, Given> of(Map<String, Given> source) {
        Map<String, Given> values = new LinkedHashMap<>();
        Set<String> trimmed = new TreeSet<>();
        StringBuilder leftOut = new StringBuilder();
        source.forEach((name, given) -> {
            String text = trimmed(given);
            // The end of a text of several lines in a file is no mistake.
            if (!text.equals(given.text().replaceFirst("(?<!\n)\n++$", ""))) {
                trimmed.add(place(given));
                leftOut.append(given.text().replace(text, ""));
            }
            if (!text.isEmpty() || given.origin().source() == Origin.Source.FLAG) {
                values.put(name, given.withText(text));
            }
            if (!catalog.isSecret(name)) {
                InvisibleCharacters.first(text)
                        .filter(odd -> text.indexOf('\n') < 0)
                        .ifPresent(odd -> findings.warn(place(given) + " contains an invisible character, " + odd
                                + ": \"" + InvisibleCharacters.shown(text) + "\""));
            }
        });
        if (!trimmed.isEmpty()) {
            findings.warn("ignoring invisible characters at the start or end of " + String.join(", ", trimmed)
                    + ": " + InvisibleCharacters.first(leftOut.toString()).orElse("")
                    + (leftOut.indexOf("\r") >= 0 ? ", which is part of Windows (CRLF) line endings" : ""));
        }
        return values;
    }

    private String trimmed(Given given) {
        // A password may end with anything but the end of a line.
        return catalog.isSecret(given.name())
                ? given.text().replaceFirst("(?<![\\r\\n])[\\r\\n]++$", "")
                : InvisibleCharacters.trimmed(given.text());
    }

    private static String place(Given given) {
        return given.origin().isFile()
                ? given.name() + " in " + given.origin().place()
                : given.origin().place();
    }
}
