package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.SettingCatalog;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The words of the command line, understood as far as that goes without looking at values (C1, C6, C8).
 *
 * @param action what to do
 * @param configFile the file that was named
 * @param given values by name; the last one counts
 */
public record CommandLine(Action action, Optional<String> configFile, Map<String, Given> given) {
    /** What the process is asked for. */
    public enum Action {
        START,
        PRINT_CONFIG,
        VERSION,
        HELP
    }

    public static CommandLine parse(String[] arguments, SettingCatalog catalog, Findings findings) {
        Parser parser = new Parser(arguments, catalog, findings);
        parser.parse();
        return new CommandLine(parser.action, Optional.ofNullable(parser.configFile), parser.given);
    }

    private static final class Parser {
        private static final Pattern LONG_DASH = Pattern.compile("[\\u2010-\\u2015\\u2212]");

        private final String[] arguments;
        private final SettingCatalog catalog;
        private final Findings findings;
        private final Map<String, Given> given = new LinkedHashMap<>();
        private Action action = Action.START;
        private String configFile;
        private int next;

        /** Whether the last flag was a secret one: a word that is not understood may then be a part of its value. */
        private boolean afterSecret;

        Parser(String[] arguments, SettingCatalog catalog, Findings findings) {
            this.arguments = arguments;
            this.catalog = catalog;
            this.findings = findings;
        }

        void parse() {
            while (next < arguments.length) {
                String word = arguments[next++];
                if (word.equals("--")) {
                    reportStray();
                    return;
                }
                if (word.equals("\r")) {
                    findings.warn(
                            "ignoring argument \"\\r\": it probably comes from a script with Windows (CRLF) line endings");
                } else if (!word.startsWith("-") || word.equals("-")) {
                    refuseStray(word);
                } else {
                    flag(word);
                }
            }
        }

        private void reportStray() {
            while (next < arguments.length) {
                refuseStray(arguments[next++]);
            }
        }

        private void refuseStray(String word) {
            findings.refuse("\"" + shown(word) + "\" is not a valid flag"
                    + (LONG_DASH.matcher(word).lookingAt()
                            ? "; it begins with a long dash, which some editors substitute for --"
                            : ""));
        }

        private String shown(String word) {
            String shown = afterSecret ? Secrets.MASK : Secrets.word(word);
            afterSecret |= NameRule.resolve(nameIn(word), catalog)
                    .filter(catalog::isSecret)
                    .isPresent();
            return shown;
        }

        private static String nameIn(String word) {
            return word.replaceFirst("(?s)^\\W*+([\\w-]*+).*", "$1");
        }

        private void flag(String word) {
            afterSecret &= !word.startsWith("--") && !catalog.knows(nameIn(word));
            String text = word.substring(word.startsWith("--") ? 2 : 1);
            int equals = text.indexOf('=');
            String name = GivenValues.trimmed(equals < 0 ? text : text.substring(0, equals));
            String value = equals < 0 ? null : text.substring(equals + 1);
            switch (name) {
                case "help", "h" -> raise(Action.HELP, value);
                case "version" -> raise(Action.VERSION, value);
                case "print-config" -> raise(Action.PRINT_CONFIG, value);
                case "config-file" -> configFile = value == null ? wordAfter(name) : value;
                default -> setting(name, value);
            }
        }

        private void raise(Action wanted, String value) {
            if (!"false".equals(value) && wanted.compareTo(action) > 0) {
                action = wanted;
            }
        }

        private void setting(String flag, String value) {
            String name = NameRule.resolve(flag, catalog).orElse(null);
            if (name == null) {
                findings.commandLine("flag provided but not defined: --" + shown(flag) + catalog.hint(flag));
                skipValue(value);
                return;
            }
            afterSecret = catalog.isSecret(name);
            String text = value != null ? value : catalog.isBoolean(name) ? "true" : null;
            if (NameRule.of(name, catalog).action() == NameRule.Action.IGNORE) {
                skipValue(value);
                text = "";
            } else if (text == null) {
                text = wordAfter(flag);
            }
            if (text != null) {
                given.put(name, new Given(name, text, new Origin(Origin.Source.FLAG, "--" + flag)));
            }
        }

        private void skipValue(String value) {
            if (value == null && next < arguments.length && !arguments[next].startsWith("-")) {
                next++; // Probably the value of the unknown flag: one mistake, one message.
            }
        }

        private String wordAfter(String name) {
            // An empty shell variable would otherwise make the next flag the value.
            if (next == arguments.length
                    || (arguments[next].startsWith("--")
                            && NameRule.resolve(nameIn(arguments[next]), catalog)
                                    .isPresent())) {
                findings.commandLine("flag needs an argument: --" + name);
                return null;
            }
            return arguments[next++];
        }
    }
}
