package io.kvorum.server;

import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.config.source.Problem;
import io.kvorum.spi.ComponentException;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces the server's flags in a message with calls of {@link Kvorum.Builder}, because an embedded member has no command line. */
final class BuilderMessages {
    private static final Map<String, String> METHODS =
            Map.of("data-dir", "dataDirectory", "memory-budget-bytes", "memoryBudget");

    /** The flags of a quoted command, of a tool and of the JVM are not settings. */
    private static final String OTHER_FLAGS = "([\"'])(?:kvorum|etcd)(?:ctl|utl)? .*?\\1"
            + "|(?:kvorum|etcd)(?:ctl|utl)(?: [a-z-]+){1,2}(?: --\\S+)+|--(?:add|sun)-\\S+";

    private final Pattern flags;

    /** @param settings as given to the builder. They show where a value with spaces or punctuation ends */
    BuilderMessages(Map<String, String> settings) {
        List<String> values = settings.values().stream()
                .filter(value -> value != null && !value.isEmpty())
                .sorted((one, other) -> other.length() - one.length())
                .map(value -> Pattern.quote(value) + "|")
                .toList();
        String withDashes =
                values.stream().filter(value -> value.contains(" --")).collect(Collectors.joining());
        flags = Pattern.compile(withDashes + OTHER_FLAGS + "|(?<![^\\s(])--([a-z][a-z0-9-]*)(?:=("
                + String.join("", values) + "\\S*?))?(?=[,;:.?)]*(?:\\s|$))");
    }

    String rewrite(String message) {
        return flags.matcher(message.replace("flag provided but not defined", "unknown setting")
                        .replaceAll(" \\(flag --[a-z0-9-]+\\)", ""))
                .replaceAll(flag -> Matcher.quoteReplacement(call(flag)));
    }

    private static String call(MatchResult flag) {
        String name = flag.group(2);
        if (name == null) {
            return flag.group();
        }
        String value = flag.group(3) == null ? "..." : '"' + flag.group(3) + '"';
        return METHODS.containsKey(name)
                ? METHODS.get(name) + "(" + (flag.group(3) == null ? value : flag.group(3)) + ")"
                : "setting(\"" + name + "\", " + value + ")";
    }

    /** Returns the failure itself if it names no flag. */
    RuntimeException rewrite(RuntimeException failure) {
        String message = String.valueOf(failure.getMessage());
        if (rewrite(message).equals(message)) {
            return failure;
        }
        if (failure instanceof ConfigurationException invalid) {
            return new ConfigurationException(invalid.problems().stream()
                    .map(problem -> new Problem(problem.commandLine(), rewrite(problem.message())))
                    .toList());
        }
        RuntimeException rewritten = new ComponentException(rewrite(message));
        rewritten.initCause(failure.getCause());
        rewritten.setStackTrace(failure.getStackTrace());
        return rewritten;
    }
}
