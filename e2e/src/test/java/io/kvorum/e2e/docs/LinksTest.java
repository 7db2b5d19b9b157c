package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links of pages lead to files and headings that are there, and so do the names of pages in programs, messages and alert rules. */
final class LinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s:]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```$|(?<!`)`[^`]+`(?!`)");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern PAGE_NAMED = Pattern.compile("\\bdocs/[\\w/-]+\\.md\\b");

    @Test
    void everyLinkOfAPageLeadsToAFileAndAHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        List<Page> pages = new ArrayList<>(Page.all());
        pages.add(Page.of("distribution/src/main/chart/README.md"));
        try (Stream<Path> rules = Files.list(Path.of("src/test/rules"))) {
            rules.forEach(file -> pages.add(Page.of("e2e/" + file)));
        }
        for (Page page : pages) {
            LINK.matcher(CODE.matcher(page.text()).replaceAll("")).results().forEach(link -> {
                Path target =
                        link.group(1).isEmpty() ? page.file() : page.file().resolveSibling(link.group(1));
                if (!Files.exists(target)
                        || link.group(2) != null && !anchors(target).contains(link.group(2))) {
                    broken.add(page.file() + ": " + link.group());
                }
            });
        }
        assertThat(broken).isEmpty();
    }

    /** As GitHub makes them. */
    private static Set<String> anchors(Path file) {
        Map<String, Integer> seen = new HashMap<>();
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(BLOCK.matcher(
                                Page.of(Page.ROOT.relativize(file).toString()).text())
                        .replaceAll(""))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("\\]\\([^)]*\\)", "")
                        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                        .replace(' ', '-'))
                .forEach(anchor -> {
                    int before = seen.merge(anchor, 1, Integer::sum) - 1;
                    anchors.add(before == 0 ? anchor : anchor + "-" + before);
                });
        return anchors;
    }

    @Test
    void everyPageThatTheProductNamesIsThere() throws IOException {
        Set<String> named = new HashSet<>();
        for (Path file : sources()) {
            PAGE_NAMED.matcher(Files.readString(file)).results().forEach(name -> named.add(name.group()));
        }
        assertThat(named)
                .contains("docs/operations.md")
                .allSatisfy(name -> assertThat(Page.ROOT.resolve(name)).exists());
    }

    /** What users see: the modules' code and scripts, and the rules for Prometheus. */
    private static List<Path> sources() throws IOException {
        List<Path> files = new ArrayList<>(List.of(Page.ROOT.resolve("docs/monitoring/alerts.yml")));
        try (Stream<Path> modules = Files.list(Page.ROOT);
                Stream<Path> benchmarks = Files.list(Page.ROOT.resolve("benchmarks"))) {
            for (Path main : Stream.concat(modules, benchmarks)
                    .map(module -> module.resolve("src/main"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> found = Files.walk(main)) {
                    found.filter(file -> file.toString().endsWith(".java")
                                    || file.endsWith("launcher/" + file.getFileName()))
                            .filter(Files::isRegularFile)
                            .forEach(files::add);
                }
            }
        }
        return files;
    }
}
