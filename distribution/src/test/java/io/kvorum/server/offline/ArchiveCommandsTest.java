package io.kvorum.server.offline;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kvorumutl archive} on the encrypted archive of a member that lost a prefix. */
@Tag("slow")
final class ArchiveCommandsTest {
    @TempDir
    static Path original;

    @TempDir
    Path home;

    /** Revisions 2 and 3 create keys, 4 deletes them, 5 creates another one, and the history is compacted. */
    @BeforeAll
    static void writeArchive() throws IOException {
        Files.writeString(original.resolve("key"), "5".repeat(64));
        Files.writeString(original.resolve("wrong"), "6".repeat(64));
        serve(original, "old", endpoint -> awaitTimelines(original, 1));
        // Each stop completes a segment.
        serve(original, "old", endpoint -> {
            ctl(endpoint, "put /prod/a 1");
            ctl(endpoint, "put /prod/b 2");
        });
        serve(original, "old", endpoint -> {
            ctl(endpoint, "del --prefix /prod");
            ctl(endpoint, "put /other 3");
            ctl(endpoint, "compact 5");
        });
    }

    private static void serve(Path directory, String data, Consumer<String> client) {
        try (Kvorum server = Kvorum.embedded()
                .dataDirectory(directory.resolve(data))
                .port(0)
                .setting("wal", "file")
                .setting("wal-file-segment-bytes", "8388608")
                .setting("archive", directory.resolve("archive").toUri().toString())
                .setting("archive-accept", data.equals("old") ? "" : firstTimeline())
                .setting("archive-key-file", original.resolve("key").toString())
                .start()) {
            client.accept(server.clientEndpoint().toString());
        }
    }

    private static String firstTimeline() {
        return CommandRun.utl(original, "archive list archive")
                .out()
                .replaceFirst("(?s)^timeline: id ([^,]+),.*", "$1");
    }

    private static void awaitTimelines(Path directory, int count) {
        Await.until(
                () -> CommandRun.utl(directory, "archive list archive").out().split("recoverable:", -1).length > count,
                60,
                "the base snapshot of timeline " + count);
    }

    private static String ctl(String endpoint, String line) {
        return CommandRun.ctl(original, "--endpoints=" + endpoint + " " + line);
    }

    private CommandRun archive(String line) {
        return CommandRun.utl(home, "archive " + line + " --archive-key-file=" + original.resolve("key"));
    }

    private String succeed(String line) {
        CommandRun run = archive(line);
        assertThat(run.status()).as(run.error()).isZero();
        return run.out();
    }

    private List<Path> copyArchive() throws IOException {
        try (Stream<Path> files = Files.walk(original.resolve("archive"))) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(original.relativize(file)));
            }
        }
        try (Stream<Path> files = Files.walk(home.resolve("archive"))) {
            return files.filter(file -> file.endsWith("log/" + file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void listVerifyAndLogDescribeTheArchive() throws IOException {
        copyArchive();
        assertThat(CommandRun.utl(home, "archive list archive").out())
                .containsOnlyOnce("timeline: id 1-")
                .containsPattern("recoverable: from revision 1, from time \\S+Z, to revision 5, ");
        assertThat(succeed("verify archive --temp-dir=."))
                .containsPattern("verified: .* to revision 5, matching hashes");
        assertThat(succeed("log archive --prefix=/prod/ --temp-dir=.").replaceAll(", time \\S+,|, timeline .*", ""))
                .isEqualTo("""
                        put: key "/prod/a", revision 2 request Put
                        put: key "/prod/b", revision 3 request Put
                        deletion: key "/prod/a", revision 4 request DeleteRange
                        deletion: key "/prod/b", revision 4 request DeleteRange
                        """);
        assertThat(succeed("log archive --until=2001-01-01T00:00:00Z --temp-dir=."))
                .isEmpty();
        assertThat(home).isDirectoryNotContaining("glob:**/kvorumutl-*");
    }

    @Test
    void aRestoredMemberHasTheDeletedKeysInANewEraAndStartsANewTimeline() throws IOException {
        copyArchive();
        assertThat(succeed("restore archive --before-delete-of=/prod/b --data-dir=new --wal=file"))
                .contains("restored revision 3 at ");
        serve(home, "new", endpoint -> {
            assertThat(ctl(endpoint, "get --prefix / --print-value-only")).isEqualTo("1\n2\n");
            assertThat(ctl(endpoint, "put /new 4 -w json")).containsPattern("\"revision\":\\d{13,14}");
            awaitTimelines(home, 2);
        });
    }

    @Test
    void aFileForEtcdPassesTheRevisionsOfAnEarlierRestoreOrWarns() throws IOException {
        copyArchive();
        String first = "restore archive --revision=3 --wal=file --timeline=1 ";
        succeed(first + "--data-dir=new");
        serve(home, "new", endpoint -> awaitTimelines(home, 2));

        assertThat(succeed("restore archive --revision=3 --timeline=1 --snapshot-file=default.db"))
                .containsPattern("the revision is now \\d{4,5}000000003,")
                .doesNotContain("warning");
        assertThat(succeed("restore archive --revision=3 --timeline=1 --snapshot-file=3.db --bump-revision=1000000000"))
                .contains("the revision is now 1000000003", "warning: the archive already has revision ");
        assertThat(succeed(first + "--data-dir=again")).doesNotContain("warning");
    }

    /** It has the same cluster ID and revision as a restarted member. */
    @Test
    void aRestoreOfTheLatestStateWithoutABumpStartsANewTimelineToo() throws IOException {
        copyArchive();
        assertThat(succeed("restore archive --bump-revision=0 --data-dir=new --wal=file"))
                .contains("restored revision 5 at ", "--archive-accept=" + firstTimeline());
        serve(home, "new", endpoint -> awaitTimelines(home, 2));
    }

    @Test
    void theSameStateHasTheSameOriginWhetherItComesFromTheArchiveOrASnapshot() throws IOException {
        copyArchive();
        succeed("restore archive --bump-revision=0 --snapshot-file=a.db");

        succeed("restore archive --bump-revision=100 --data-dir=direct --wal=file");
        CommandRun.utl(home, "snapshot restore a.db --data-dir=bumped --bump-revision=100 --mark-compacted");
        CommandRun.utl(home, "snapshot restore a.db --data-dir=plain");

        assertThat(originOf("direct")).isEqualTo(originOf("bumped")).isNotEqualTo(originOf("plain"));
    }

    private String originOf(String directory) {
        CommandRun members = CommandRun.utl(home, "inspect " + directory + " members");
        assertThat(members.out()).as(members.error()).contains("origin").doesNotContain("removed");
        return members.out().substring(members.out().indexOf("origin"));
    }

    @Test
    void theDeletedKeyMayBeAPrefix() throws IOException {
        copyArchive();
        assertThat(succeed("restore archive --before-delete-of=/prod/ --prefix --snapshot-file=a.db"))
                .contains("restored revision 3 at ");
    }

    @Test
    void aSnapshotFileHasTheSelectedRevision() throws IOException {
        copyArchive();
        succeed("restore archive --revision=2 --bump-revision=0 --snapshot-file=2.db");
        assertThat(CommandRun.utl(home, "snapshot status 2.db -w json").out())
                .contains("\"revision\":2,\"totalKey\":1", "\"version\":\"3.7.0\"");
        assertThat(archive("restore archive --snapshot-file=2.db").error()).contains("2.db already exists");

        succeed("restore archive --revision=2 --snapshot-file=bumped.db");
        assertThat(CommandRun.utl(home, "snapshot status bumped.db -w json").out())
                .contains("\"revision\":1000000002,\"totalKey\":1,");

        succeed("restore archive --snapshot-file=latest.db");
        assertThat(CommandRun.utl(home, "snapshot restore latest.db --data-dir=new --bump-revision=0")
                        .status())
                .isZero();
        assertThat(CommandRun.utl(home, "hashkv new -w json").out()).contains("\"compactRevision\":1000000005");
    }

    @Test
    void damageIsNamedAndNothingIsLeftBehind() throws IOException {
        List<Path> segments = copyArchive();
        Path last = segments.get(segments.size() - 1);
        Files.write(last, new byte[3]);
        String name = home.resolve("archive").relativize(last).toString();
        for (String output : List.of("--data-dir=new", "--snapshot-file=new")) {
            assertThat(archive("restore archive " + output).error())
                    .contains(
                            name + " is damaged: it is truncated", "The last recoverable state before it is revision ");
        }
        CommandRun verify = archive("verify archive --temp-dir=.");
        assertThat(verify.out()).contains("problem: ", name);
        assertThat(verify.status()).isEqualTo(1);
        try (Stream<Path> files = Files.list(home)) {
            assertThat(files).containsExactly(home.resolve("archive"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "list none | there is no archive at none",
                "list archive --timeline=7 | does not identify one timeline",
                "restore archive --revision=6 | revision 6 is not in the archive",
                "restore archive --at=2001-01-01T00:00:00Z | is not in the archive",
                "restore archive --at=14:03 | is ambiguous",
                "restore archive --revision=2 --before-delete-of=a | specify only one of",
                "restore archive --initial-cluster=default=http://localhost:2380,b=http://localhost:1 | the same state",
                "restore archive --snapshot-file=a --data-dir=b | --data-dir applies to a data directory",
                "restore archive | is encrypted; specify the key",
                "restore archive --archive-key-file=wrong | is encrypted with a different key",
                "restore archive --archive-key-file=key --before-delete-of=/other | no deletion of the key \"/other\""
            })
    void aMistakeIsExplained(String line, String message) {
        CommandRun run = CommandRun.utl(original, "archive " + line);
        assertThat(run.error()).contains(message);
        assertThat(run.status()).isNotZero();
        assertThat(original.resolve("default.etcd")).doesNotExist();
    }
}
