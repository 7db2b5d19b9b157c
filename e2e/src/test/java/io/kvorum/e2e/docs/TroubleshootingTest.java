package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.architecture.SourceTree;
import io.kvorum.e2e.fixtures.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The messages that a reader looks up are worded as the product words them. */
final class TroubleshootingTest {
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (.*?) \\|");
    private static final Pattern MESSAGE = Pattern.compile("`([^`]+)`");

    /** Between the pieces of a text that is too long for a line. */
    private static final Pattern JOINT = Pattern.compile("\"\\s*\\+\\s*\"");

    @Test
    void everyMessageOfTheTableIsOneOfTheProduct() throws IOException {
        String sources = sources();
        List<String> texts = FIRST_CELL
                .matcher(Page.of("docs/troubleshooting.md").text())
                .results()
                .flatMap(cell -> MESSAGE.matcher(cell.group(1)).results())
                .map((MatchResult message) -> message.group(1))
                .flatMap(message -> Stream.of(message.split("…")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
        assertThat(texts)
                .hasSizeGreaterThan(10)
                .allSatisfy(text -> assertThat(sources.contains(text)).as(text).isTrue());
    }

    private static String sources() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : SourceTree.files(Page.ROOT)) {
            if (file.toString().replace('\\', '/').matches(".*/src/main/java/.*\\.java")) {
                all.append(JOINT.matcher(Files.readString(file)).replaceAll("")).append('\n');
            }
        }
        return all.toString();
    }
}
