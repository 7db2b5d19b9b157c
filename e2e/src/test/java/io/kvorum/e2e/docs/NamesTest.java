package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.architecture.SourceTree;
import io.kvorum.e2e.fixtures.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Classes that the pages for developers name are in the code: after a renaming this says which page to change. */
final class NamesTest {
    private static final List<String> PAGES = List.of(
            "CONTRIBUTING.md",
            "benchmarks/README.md",
            "docs/internals/architecture.md",
            "docs/benchmarks.md",
            "docs/internals/simulation.md",
            "docs/plugins/README.md",
            "docs/plugins/authenticator.md",
            "docs/plugins/client-transport.md",
            "docs/plugins/service.md",
            "docs/plugins/consensus.md",
            "docs/plugins/interceptor.md",
            "docs/plugins/peer-transport.md",
            "docs/plugins/search.md",
            "docs/plugins/storage.md",
            "docs/plugins/wal.md");

    /** In a sentence, maybe with a member: {@code `Bytes`}, {@code `WriteOperations.put`}. */
    private static final Pattern NAME = Pattern.compile("`([A-Z][a-z]\\w*)(?:\\.(\\w+))?(?:\\([^`]*\\))?`");

    private static final Pattern DECLARED = Pattern.compile("\\b(?:class|interface|record|enum|message) ([A-Z]\\w*)");

    private static final List<String> OF_THE_JDK = List.of(
            "Class",
            "CompletionStage",
            "IOException",
            "IllegalArgumentException",
            "ServiceLoader",
            "UndeclaredThrowableException");

    @Test
    void everyNamedClassIsInTheCode() {
        Map<String, String> types = types();
        for (String page : PAGES) {
            List<String> unknown = NAME.matcher(Page.of(page).text())
                    .results()
                    .filter(name -> !OF_THE_JDK.contains(name.group(1)) && !isIn(types, name))
                    .map(MatchResult::group)
                    .toList();
            assertThat(unknown).as("names on %s that are not in the code", page).isEmpty();
        }
    }

    private static boolean isIn(Map<String, String> types, MatchResult name) {
        String member = Objects.requireNonNullElse(name.group(2), "");
        return types.containsKey(name.group(1)) && types.get(name.group(1)).contains(member);
    }

    /** Each type with the text of its file. */
    private static Map<String, String> types() {
        Map<String, String> types = new HashMap<>();
        SourceTree.files(Page.ROOT).stream()
                .filter(file -> file.toString().matches(".*/src/.*\\.(java|proto)"))
                .map(NamesTest::read)
                .forEach(text -> DECLARED.matcher(text)
                        .results()
                        .forEach(type -> types.merge(type.group(1), text, String::concat)));
        return types;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
