package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.ctl.command.Catalogue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The commands of the pages are such that {@link PageCommandsIT} can run them, and those of the command line tools are of
 * this release and of etcd 3.7.
 */
final class PageCommandsTest {
    /** Commands of etcdctl 3.7 (T1) with their subcommands, and of etcdutl. Older ones have others, such as snapshot restore. */
    private static final Map<String, String> ETCD_TOOLS = Map.ofEntries(
            Map.entry("etcdctl alarm", "disarm list"),
            Map.entry("etcdctl auth", "disable enable status"),
            Map.entry("etcdctl check", "datascale perf"),
            Map.entry("etcdctl downgrade", "cancel enable validate"),
            Map.entry("etcdctl endpoint", "hashkv health status"),
            Map.entry("etcdctl lease", "grant keep-alive list revoke timetolive"),
            Map.entry("etcdctl member", "add list promote remove update"),
            Map.entry("etcdctl role", "add delete get grant-permission list revoke-permission"),
            Map.entry("etcdctl snapshot", "save"),
            Map.entry("etcdctl user", "add delete get grant-role list passwd revoke-role"),
            Map.entry("etcdutl snapshot", "restore status"));

    private static final List<String> SINGLE = Arrays.asList(
            ("etcdctl compaction del get put txn watch defrag move-leader elect lock completion help make-mirror options version"
                            + " etcdutl defrag hashkv migrate version")
                    .split(" "));

    /** The tool, its command and what may be a subcommand, with flags between them. */
    private static final Pattern USE = Pattern.compile(
            "\\b(etcdctl|etcdutl|kvorumctl)(?:\\s+--?[\\w-]+(?:=(?>\"[^\"]*\"|\\S+))?)*\\s+([a-z][a-z-]*)"
                    + "(?:(?:\\s+--[\\w-]+\\S*)*\\s+([a-z][a-z-]*))?");

    @Test
    void t1_everyCommandOfEtcdsToolsIsThereInTheReleaseThatThePagesAreAbout() {
        List<String> unknown = new ArrayList<>();
        for (PageCommand command : PageCommand.all()) {
            // The v2 API has a tool of its own time.
            if (command.text().contains("ETCDCTL_API=2")) {
                continue;
            }
            USE.matcher(command.text())
                    .results()
                    .filter(use -> !isKnown(use))
                    .forEach(use -> unknown.add(command + ": " + use.group()));
        }
        assertThat(unknown).isEmpty();
    }

    private static boolean isKnown(MatchResult use) {
        if (use.group(1).equals("kvorumctl")) {
            return use.group(2).equals("prepare") || isOurs(use.group(2), use.group(3));
        }
        String subcommands = ETCD_TOOLS.get(use.group(1) + " " + use.group(2));
        return subcommands == null
                ? SINGLE.contains(use.group(2))
                : use.group(3) == null || List.of(subcommands.split(" ")).contains(use.group(3));
    }

    /** The second word is an argument if the first has no commands below it. */
    private static boolean isOurs(String name, String subcommand) {
        return Catalogue.root().commands().stream()
                .filter(command -> command.name().equals(name))
                .anyMatch(command -> subcommand == null
                        || command.commands().isEmpty()
                        || command.commands().stream()
                                .anyMatch(below -> below.name().equals(subcommand)));
    }

    @Test
    void whatStandsForPartsOfCommandsIsNeeded() {
        StandIns standIns = new StandIns();
        PageCommand.all().forEach(standIns::of);
        assertThat(standIns.unused())
                .as("lines in " + StandIns.FILE + " that no page has")
                .isEmpty();
    }

    @Test
    void aCommandInABlockOfTextIsFoundAllTheSame() {
        assertThat(PageCommand.all()).extracting(PageCommand::text).anyMatch(text -> text.startsWith("$ redis-cli "));
    }
}
