package io.kvorum.server.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code kvorumctl undelete} against an embedded member, whose first write has revision 2. */
@Tag("slow")
final class UndeleteTest {
    @TempDir
    Path home;

    private final List<Kvorum> servers = new ArrayList<>();
    private String endpoint = "";

    private void start(String... settings) {
        Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0);
        for (int i = 0; i < settings.length; i += 2) {
            builder.setting(settings[i], settings[i + 1]);
        }
        Kvorum server = builder.start();
        servers.add(server);
        endpoint = server.clientEndpoint();
    }

    private void startWithArchive() {
        start("archive", home.resolve("archive").toUri().toString(), "archive-interval", "10ms");
        awaitArchive(1);
    }

    private void awaitArchive(long revision) {
        Await.until(
                () -> CommandRun.utl(home, "archive list archive").out().contains("to revision " + revision + ","),
                60,
                "revision " + revision + " in the archive");
    }

    @AfterEach
    void stop() {
        servers.forEach(Kvorum::close);
        assertThat(home).isDirectoryNotContaining("glob:**/kvorum{ctl,utl}-*");
    }

    private String ctl(String... lines) {
        String last = "";
        for (String line : lines) {
            last = CommandRun.ctl(home, "--endpoints=" + endpoint + " " + line);
        }
        return last;
    }

    private String undelete(String arguments) {
        return undelete(arguments, () -> "y\n");
    }

    private String undelete(String arguments, Supplier<String> user) {
        return UndeleteRun.of(home, "--endpoints=" + endpoint + " " + arguments, user);
    }

    private String keys() {
        return ctl("get --prefix /p").replace('\n', ' ').strip();
    }

    private String grant() {
        return ctl("lease grant 3600").split(" ")[1];
    }

    @Test
    void onlyAbsentKeysAreRestoredEvenIfTheyAreWrittenAfterThePlan() {
        start();
        ctl("put /p/a 1", "put /p/b 2", "put /p/c 3", "put /p/d 4", "put /p/e 5", "put /q 6");
        ctl("del --range /p/a /p/e", "del /q", "put /p/b later", "put /p/bb new");

        assertThat(undelete("/p", () -> ctl("put /p/c racing").replace("OK", "yes")))
                .isEqualTo("""
                        Latest deletion: 4 keys in revision 8
                        Source: revision 7 in the cluster's history
                          + "/p/a"
                          + "/p/c"
                          + "/p/d"
                        3 keys to restore
                        1 key skipped: written since
                        1 key skipped: not deleted
                        Restore 3 keys? [y/N]
                        Restored 2 keys; skipped 1 key written in the meantime
                        exit 0""");
        assertThat(keys()).isEqualTo("/p/a 1 /p/b later /p/bb new /p/c racing /p/d 4 /p/e 5");
        assertThat(ctl("get /q")).isEmpty();
        assertThat(undelete("/p --revision=7")).endsWith("Nothing to restore\nexit 0");
    }

    @Test
    void aKeyThatWasWrittenAndDeletedAgainGetsTheValueOfTheChosenRevision() {
        start();
        ctl("put /p/a 1", "put /p/b 2", "del --prefix /p", "put /p/a later", "del /p/a");

        assertThat(undelete("/p --dry-run"))
                .contains("Latest deletion: 1 key in revision 6\n")
                .contains("Larger deletion: 2 keys in revision 4; to undo that one, use --revision=3\n");
        assertThat(undelete("/p --revision=3")).endsWith("Restored 2 keys\nexit 0");
        assertThat(keys()).isEqualTo("/p/a 1 /p/b 2");
    }

    @Test
    void keysThatWereDeletedOneByOneNeedARevision() {
        startWithArchive();
        ctl("put /p/a 1", "put /p/b 2", "put /p/c 3", "del /p/a", "del /p/b", "del /p/c");
        assertThat(undelete("/p --yes"))
                .contains("--revision=6 to undo the latest, or --revision=4 to restore the keys that existed before")
                .endsWith("exit 1");

        ctl("put /q 1", "compact 8");
        awaitArchive(8);
        assertThat(undelete("/p --yes --archive=archive"))
                .contains("--revision=4 ")
                .endsWith("exit 1");
        assertThat(keys()).isEmpty();
        assertThat(undelete("/p --yes --archive=archive --revision=4")).endsWith("Restored 3 keys\nexit 0");
    }

    @Test
    void aDeletionAfterACompactionNeedsARevisionBecauseEarlierOnesAreUnknown() {
        start();
        ctl("put /p/a 1", "put /p/b 2", "del /p/a", "compact 4", "del /p/b");

        assertThat(undelete("/p --yes"))
                .contains("deletions up to the compaction at revision 4 are unknown", "--revision=4 ")
                .endsWith("exit 1");
        assertThat(undelete("/p --dry-run"))
                .contains("are unknown", "+ \"/p/b\"")
                .endsWith("exit 0");
        assertThat(keys()).isEmpty();
        assertThat(undelete("/p --yes --revision=4")).endsWith("Restored 1 key\nexit 0");
    }

    @Test
    void anArchiveThatEndsBeforeTheCompactionLeavesDeletionsUnknown() {
        startWithArchive();
        ctl("put /p/a 1", "put /p/b 2");
        awaitArchive(3);
        start(); // The same cluster ID and history, but no archive
        ctl("put /p/a 1", "put /p/b 2", "del /p/a", "compact 4", "del /p/b");

        assertThat(undelete("/p --yes --archive=archive"))
                .contains("after the archive's end at revision 3", "are unknown")
                .endsWith("exit 1");
        assertThat(undelete("/p --yes --archive=archive --accept-incomplete")).endsWith("Restored 1 key\nexit 0");
    }

    @Test
    void nothingIsWrittenWithoutConfirmation() {
        start();
        ctl("put /p/a 1", "del /p/a");

        assertThat(undelete("/p --revision=2", () -> "\n")).endsWith("not confirmed; no key was restored\nexit 1");
        assertThat(undelete("/p --revision=2", () -> "")).endsWith("exit 1");
        assertThat(undelete("/p --revision=2 --dry-run --yes")).endsWith("nothing was written\nexit 0");
        assertThatThrownBy(() -> ctl("undelete /p --revision=2")).hasMessageContaining("without a terminal");
        assertThat(keys()).isEmpty();

        ctl("undelete /p --revision=2 --yes");
        assertThat(keys()).isEqualTo("/p/a 1");
    }

    @Test
    void aKeyKeepsALiveLeaseAndIsSkippedIfItsLeaseIsGone() {
        start();
        String alive = grant();
        String gone = grant();
        String expiring = grant();
        ctl("put /p/a 1 --lease=" + alive, "put /p/b 2 --lease=" + gone, "put /p/c 3 --lease=" + expiring);
        ctl("del --prefix /p", "lease revoke " + gone);

        assertThat(undelete("/p --revision=4", () -> revokeAndConfirm(expiring)))
                .contains("2 keys to restore with the original lease", "1 key skipped: lease expired")
                .endsWith("Restored 1 key; skipped 1 key whose lease expired in the meantime\nexit 0");
        assertThat(ctl("lease timetolive --keys " + alive)).contains("[/p/a]");
        assertThat(keys()).isEqualTo("/p/a 1");

        ctl("del /p/a");
        assertThat(undelete("/p --revision=4 --restore-expired", () -> revokeAndConfirm(alive)))
                .endsWith("Restored 3 keys\nexit 0");
        assertThat(keys()).isEqualTo("/p/a 1 /p/b 2 /p/c 3");
    }

    private String revokeAndConfirm(String lease) {
        ctl("lease revoke " + lease);
        return "y\n";
    }

    @Test
    void transactionsShrinkToTheServersLimitsAndAKeyThatCannotFitIsReported() {
        start("max-txn-ops", "5", "max-request-bytes", "2000");
        for (int i = 10; i < 40; i++) {
            ctl("put /p/" + i + " " + "v".repeat(i < 30 ? 1 : 900));
        }
        String before = keys();
        // The comparison repeats the key, so the transaction is larger than the put was.
        ctl("put /p/2" + "k".repeat(1200) + " 1", "del --prefix /p");

        assertThat(undelete("/p --revision=32"))
                .contains("and 11 more", "was not restored: etcdserver: request is too large", "Restored 30 keys\n")
                .endsWith("run the command again with --revision=32\nexit 1");
        assertThat(keys()).isEqualTo(before);
    }

    @Test
    void theCallerNeedsPermissionToReadAndToWrite() {
        start("bcrypt-cost", "4");
        ctl("put /p/secret 1", "del /p/secret", "user add root:pw", "user grant-role root root");
        for (String right : new String[] {"read", "write", "readwrite"}) {
            ctl("role add " + right, "role grant-permission --prefix " + right + " " + right + " /p");
            ctl("user add " + right + ":pw", "user grant-role " + right + " " + right);
        }
        ctl("auth enable");

        assertThat(undelete("/p --user=write:pw --archive=archive --at=2001-01-01T00:00:00Z"))
                .startsWith("Error: etcdserver: permission denied")
                .hasLineCount(2);
        assertThat(undelete("/p --user=read:pw --revision=2"))
                .contains("Restored 0 keys before the error", "permission denied")
                .endsWith("exit 1");
        assertThat(undelete("/p --user=readwrite:pw")).endsWith("Restored 1 key\nexit 0");
    }

    @Test
    void theArchiveSuppliesWhatWasCompacted() {
        startWithArchive();
        ctl("put /p/a 1", "put /p/b 2", "del --prefix /p", "put /p/c 3", "compact 5");
        awaitArchive(5);

        assertThat(undelete("/p")).contains("since the compaction at revision 5; add --archive=URL");
        assertThat(undelete("/p --revision=3")).contains("revision 3 has been compacted; add --archive=URL");
        assertThat(undelete("/none --archive=archive")).contains("found no deletion");

        ctl("del /p/c");
        assertThat(undelete("/p --archive=archive --dry-run"))
                .contains("Latest deletion: 1 key in revision 6\n", "Source: revision 5 in the cluster's history")
                .containsPattern("Larger deletion: 2 keys in revision 4, at .*use --revision=3");
        assertThat(undelete("/p --archive=archive --revision=3"))
                .startsWith("Source: revision 3 in the archive, at 2")
                .endsWith("Restored 2 keys\nexit 0");
        assertThat(keys()).isEqualTo("/p/a 1 /p/b 2");
    }

    @Test
    void anOutdatedArchiveIsNoticed() {
        startWithArchive();
        ctl("put /p/old 1", "del /p/old", "put /p/a 2");
        awaitArchive(4);
        start(); // The same cluster ID and history, but no archive
        ctl("put /p/old 1", "del /p/old", "put /p/a 2");
        ctl("del /p/a", "compact 5");

        assertThat(undelete("/p --archive=archive"))
                .contains("the archive ends at revision 4 and the history is compacted up to 5")
                .endsWith("exit 1");
        assertThat(undelete("/p --archive=archive --at=" + Instant.now()))
                .contains("the archive ends at revision 4, but the cluster is at 5", "add --accept-incomplete")
                .endsWith("exit 1");
        assertThat(keys()).isEmpty();
        assertThat(undelete("/p --archive=archive --accept-incomplete --at=" + Instant.now()))
                .contains("Warning: the archive ends at revision 4, but the cluster is at 5", "Source: revision 4 ");
        assertThat(keys()).isEqualTo("/p/a 2");
        assertThat(undelete("/p --archive=archive --timeline=1 --dry-run"))
                .contains("Source: revision 2 in the archive", "+ \"/p/old\"");
    }

    @Test
    void anArchiveThatIsAheadOfTheClusterIsRefused() {
        startWithArchive();
        ctl("put /p/a other", "put /p/foreign 1", "del /p/a", "put /q 1", "put /q 2");
        awaitArchive(6);
        start(); // The same cluster ID, as after a lost disk
        ctl("put /p/a mine", "put /q 1", "del /p/a", "compact 4");

        for (String selection : List.of("", " --revision=3", " --at=now")) {
            assertThat(undelete("/p --archive=archive" + selection))
                    .contains("the archive has another history: it reaches revision 6, but the cluster is at 4")
                    .endsWith("exit 1");
        }
        assertThat(keys()).isEmpty();
    }

    @Test
    void anArchiveWithTheSameClusterIdAndOtherKeysIsRefused() {
        startWithArchive();
        ctl("put /p/a other", "del /p/a", "put /q other");
        awaitArchive(4);
        start();
        ctl("put /p/a mine", "del /p/a", "put /q mine", "compact 4");
        for (String selection : List.of("", " --revision=2", " --at=now --accept-incomplete")) {
            assertThat(undelete("/p --archive=archive" + selection))
                    .contains("keys at revision 4 differ")
                    .endsWith("exit 1");
        }

        ctl("put /r 1", "compact 5");
        assertThat(undelete("/p --archive=archive --revision=2")).contains("keys at revision 4 differ");
        ctl("del /q");
        assertThat(undelete("/p --archive=archive --revision=2"))
                .contains("may be another cluster's")
                .endsWith("exit 1");
        assertThat(keys()).isEmpty();
    }

    @Test
    void aUserWhoMayOnlyAccessThePrefixCanUseTheArchive() {
        startWithArchive();
        ctl("user add root --no-password", "user grant-role root root", "user add ann:pw", "role add p");
        ctl("role grant-permission --prefix p readwrite /p", "user grant-role ann p");
        ctl("put /p/a 1", "del /p/a", "compact 3", "put /q 1", "auth enable");
        awaitArchive(4);
        assertThat(undelete("/p --archive=archive --user=ann:pw")).endsWith("Restored 1 key\nexit 0");
    }

    @Test
    void anotherClustersArchiveIsRefused() {
        startWithArchive();
        start("initial-cluster-token", "other");

        assertThat(undelete("/p --archive=archive --at=" + Instant.now()))
                .contains("the archive belongs to cluster ")
                .endsWith("no key was restored\nexit 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--yes | expects one argument",
                "/p --at=2001-01-01T00:00:00Z | --at needs --archive",
                "/p --archive=a --at=14:03 | is ambiguous",
                "/p --archive=a --at=x --revision=2 | only one of",
                "/p --revision=0 | at least 1",
                "/p --timeline=1 | --timeline needs --archive",
                "/p --revision=9 | revision 9 is in the future",
                "/p --temp-dir=none | choose another --temp-dir",
                "/p --archive=none --at=2001-01-01T00:00:00Z | there is no archive at none"
            })
    void aMistakeIsExplained(String arguments, String message) {
        start();
        assertThat(undelete(arguments)).contains(message).doesNotEndWith("exit 0");
    }
}
