package io.kvorum.e2e.docs;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every command of every page does what the page says, in the order of the page. One server answers all pages that start none of
 * their own. {@link StandIns} says what stands for machines and ids, and which few commands are not run, and why.
 *
 * <p>{@code -Dkvorum.pages=} has a pattern for the paths of the pages that are tried, such as {@code docs/(data|http).md}.
 */
final class PageCommandsIT {
    private static final Pattern PAGES = Pattern.compile(System.getProperty("kvorum.pages", ".*"));

    @TempDir
    Path directory;

    private ServerProcess shared;
    private @Nullable PageReader reader;

    @BeforeEach
    void start() {
        Programs.require("bash");
        // Commands such as "endpoint hashkv --cluster" ask the server where it is to be reached.
        String url = "http://127.0.0.1:" + ServerProcess.freePort();
        shared = ServerProcess.in(directory)
                .run(List.of(
                        "--enable-v2",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:0"));
        shared.awaitServing();
    }

    @TestFactory
    Stream<DynamicNode> everyCommandWorks() {
        StandIns standIns = new StandIns();
        // What a page only names is there or not, whichever page names it.
        Set<String> names = new HashSet<>();
        Map<String, List<PageCommand>> pages = PageCommand.all().stream()
                .filter(command -> PAGES.matcher(command.page()).matches())
                .map(command -> command.with(standIns.of(command)))
                .filter(command -> !command.text().isEmpty())
                .filter(command -> !command.text().matches(".* --(help|version)") || names.add(command.text()))
                .collect(groupingBy(PageCommand::page, LinkedHashMap::new, toList()));
        assertThat(pages).isNotEmpty();
        return pages.entrySet().stream()
                .map(page -> dynamicContainer(
                        page.getKey(),
                        page.getValue().stream().map(command -> dynamicTest(command.toString(), () -> run(command)))));
    }

    @Test
    void aProgramThatIsNotListedDoesNotRun() {
        assertThatThrownBy(() -> run(new PageCommand("page.md", 1, false, "touch changed")))
                .hasMessageContaining("touch: command not found");
    }

    private void run(PageCommand command) {
        if (reader == null || !reader.reads(command.page())) {
            close();
            reader = new PageReader(command.page(), directory, shared);
        }
        reader.follow(command);
    }

    private void close() {
        if (reader != null) {
            reader.close();
        }
    }

    @AfterEach
    void stop() {
        close();
        shared.close();
    }
}
