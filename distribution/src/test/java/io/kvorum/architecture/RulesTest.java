package io.kvorum.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The numbers of etcd's rules: what the code and the documents cite stands in {@code e2e/src/test/rules}. */
@Tag("slow")
final class RulesTest {
    private static final Path ROOT = Path.of("..");
    private static final Path RULES = ROOT.resolve("e2e/src/test/rules");

    private static final Pattern DEFINED =
            Pattern.compile("^(?:\\| |\\*\\*)([RHCVTSF]\\d+[a-z]?)(?: \\||\\*\\*)", Pattern.MULTILINE);

    /** In a text: R33, or R33-R36 for all between. */
    private static final Pattern CITED = Pattern.compile("\\b([RHCVTSF])(\\d{1,3}[a-z]?)(?:[-–]\\1(\\d{1,3}))?\\b");

    /** In the name of a test: r33_, or several, as in r33r34_. */
    private static final Pattern NAMED = Pattern.compile("\\b(?:_?[rhcvtsf]\\d{1,3}[a-z]?)+_");

    private static final Pattern IN_NAME = Pattern.compile("[rhcvtsf]\\d{1,3}(?:[a-z](?!\\d))?");

    private static final Comparator<String> ORDER = Comparator.comparing((String rule) -> rule.charAt(0))
            .thenComparing(rule -> Integer.parseInt(rule.replaceAll("\\D", "")))
            .thenComparing(rule -> rule);

    @Test
    void everyCitedRuleIsWrittenDown() {
        Set<String> defined = defined().values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        // A rule in several parts may be cited as a whole.
        defined.addAll(defined.stream()
                .filter(rule -> rule.matches(".*[a-z]"))
                .map(rule -> rule.substring(0, rule.length() - 1))
                .toList());
        Map<String, Set<String>> unknown = new TreeMap<>();
        texts().forEach(file -> {
            Set<String> missing = cited(file);
            missing.removeAll(defined);
            if (!missing.isEmpty()) {
                unknown.put(ROOT.relativize(file).toString(), missing);
            }
        });
        assertThat(unknown).isEmpty();
    }

    @Test
    void theRulesWithoutATestAreListed() {
        Set<String> tested = texts().stream()
                .filter(file -> file.toString().contains("/src/test/"))
                .flatMap(file -> Stream.concat(cited(file).stream(), between(file)))
                .collect(Collectors.toSet());
        StringBuilder page = new StringBuilder("""
            # Rules that no test names

            Written by `RulesTest`. Some of these rules also apply to Kvorum and are tested indirectly, by tests that do not name them.
            [compatibility.md](../../../../docs/compatibility.md) lists what Kvorum supports. A range may span IDs that are not in use.
            """);
        defined().forEach((name, rules) -> {
            long untested =
                    rules.stream().filter(rule -> !tested.contains(rule)).count();
            if (untested > 0) {
                page.append("\n## [%s](%s): %d of %d\n\n".formatted(name, name, untested, rules.size()))
                        .append(String.join(", ", runsWithout(rules, tested)))
                        .append('\n');
            }
        });
        new GoldenFile("e2e/src/test/rules/untested.md").assertSame(page.toString());
    }

    /** Rules that follow one another on their page are told by the first and the last. */
    private static List<String> runsWithout(Set<String> rules, Set<String> tested) {
        List<String> runs = new ArrayList<>();
        String first = null;
        for (String rule : rules) {
            if (tested.contains(rule)) {
                first = null;
                continue;
            }
            if (first == null) {
                first = rule;
                runs.add(rule);
            } else {
                runs.set(runs.size() - 1, first + "–" + rule);
            }
        }
        return runs;
    }

    /** The rules of each page. */
    private static Map<String, Set<String>> defined() {
        Map<String, Set<String>> pages = new TreeMap<>();
        SourceTree.files(RULES).forEach(file -> {
            Set<String> rules = DEFINED.matcher(read(file))
                    .results()
                    .map(match -> match.group(1))
                    .collect(Collectors.toCollection(() -> new TreeSet<>(ORDER)));
            if (!rules.isEmpty()) {
                pages.put(file.getFileName().toString(), rules);
            }
        });
        return pages;
    }

    private static Set<String> cited(Path file) {
        String text = read(file);
        Set<String> rules = new TreeSet<>();
        CITED.matcher(text).results().forEach(match -> {
            rules.add(match.group(1) + match.group(2));
            if (match.group(3) != null) {
                rules.add(match.group(1) + match.group(3));
            }
        });
        NAMED.matcher(text)
                .results()
                .flatMap(name -> IN_NAME.matcher(name.group()).results())
                .forEach(match -> rules.add(match.group().substring(0, 1).toUpperCase(Locale.ROOT)
                        + match.group().substring(1)));
        return rules;
    }

    /** The rules between the first and the last of a range; some of these numbers may stand for none. */
    private static Stream<String> between(Path file) {
        return CITED.matcher(read(file))
                .results()
                .filter(match -> match.group(3) != null)
                .flatMap(match -> IntStream.range(
                                Integer.parseInt(match.group(2).replaceAll("\\D", "")) + 1,
                                Integer.parseInt(match.group(3)))
                        .mapToObj(number -> match.group(1) + number));
    }

    /** Sources of all modules, and the documents that are not the rules themselves. */
    private static List<Path> texts() {
        return SourceTree.files(ROOT).stream()
                .filter(file ->
                        file.toString().endsWith(".java") && file.toString().contains("/src/")
                                || file.toString().endsWith(".md") && !file.startsWith(RULES))
                .toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
