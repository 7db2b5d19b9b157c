package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.SettingCatalog;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Trims line endings from the values of one source, and reports the invisible characters that text copied from a web page can contain. */
public record GivenValues(SettingCatalog catalog, Findings findings) {
    static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}&&[^ \\t\\r\\n]]");

    /** Within a name or a path such a character may be intended, but not at either end of a value or a list item. */
    private static final Pattern INVISIBLE_AT_END =
            Pattern.compile("(^|,) *+" + INVISIBLE + "|" + INVISIBLE + " *+($|,)");

    /** Lets a source override the values. An empty variable or file key counts as unset, unless the setting requires a value. */
    public void addTo(Map<String, Given> values, Map<String, Given> source) {
        source.forEach((name, given) -> {
            // A password may end with any character except a line break.
            boolean isSecret = catalog.isSecret(name);
            String text = isSecret ? given.text().replaceFirst("(?<![\\r\\n])[\\r\\n]++$", "") : trimmed(given.text());
            NameRule.Action action = NameRule.of(name, catalog).action();
            if (!text.isEmpty() || given.origin().source() == Origin.Source.FLAG) {
                values.put(name, given.withText(text));
            } else if (action == NameRule.Action.REQUIRE_VALUE) {
                values.putIfAbsent(name, given.withText(text));
            }
            if (!isSecret
                    && action != NameRule.Action.IGNORE
                    && INVISIBLE.matcher(text).find()) {
                String message = place(given) + " contains an invisible character: \""
                        + Secrets.escaped(Secrets.masked(text)) + "\"" + given.lineSuffix();
                if (INVISIBLE_AT_END.matcher(text).find()) {
                    findings.refuse(message + "; remove it");
                } else {
                    findings.warn(message);
                }
            }
        });
    }

    /** Trims each list item that has a tab or a line break, as in a multi-line value or a script with Windows line endings. */
    public static String trimmed(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(item -> item.contains("\r") || item.contains("\n") || item.contains("\t") ? item.trim() : item)
                .collect(Collectors.joining(","));
    }

    private static String place(Given given) {
        return given.origin().isFile()
                ? given.name() + " in " + given.origin().place()
                : given.origin().place();
    }
}
