package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scales and heals a release with nothing but the chart's own containers and hooks. */
@OnRequest
final class ChartScalingIT {
    static final String PROMOTE_QUICKLY = "arguments={--promotion-delay=100ms}";
    private static final String PASSWORD = "it's-$(HOME):\"x\"";
    private static final String ROOT = "--user=root:" + PASSWORD;

    @TempDir
    Path directory;

    @Test
    @Tag("deep")
    void aClusterGrowsShrinksAndGrowsAgainOnItsOldVolumes() throws IOException {
        try (ChartRelease release = new ChartRelease(directory)) {
            Files.writeString(release.resources.secret("join", "secret"), "0123456789abcdef");
            release.install("joinSecret=join,autoCompaction.retention=1h", PROMOTE_QUICKLY);
            release.ctl(0, "put", "kept", "yes");

            release.upgrade("replicas=5");
            assertVotersHaveTheData(release, 5);

            release.beginUpgrade("replicas=3").forEach(ChartRelease::requireSuccess);
            // The kubelet restarts a member that has left until its pod is deleted.
            assertThat(ChartRelease.awaitExit(release.pod(4))).isZero();
            assertThat(release.pod(4).restartContainer().exitStatus()).isZero();
            release.finishUpgrade();
            assertVotersHaveTheData(release, 3);

            release.upgrade("replicas=5");
            assertVotersHaveTheData(release, 5);
            assertThat(release.volume(4).resolve("removed/member")).isDirectory();

            // The list of founders in this pod's flags is not the one from which the cluster's IDs were derived.
            release.deletePodAndVolume(0);
            release.reconcile();
            release.awaitReady();
            assertVotersHaveTheData(release, 5);
            assertThat(release.ctl(0, "get", "kept", "--consistency=s")).isEqualTo("kept\nyes\n");
        }
    }

    @Tag("deep")
    @Test
    void withTlsAndAuthenticationAClusterShrinksToOneMemberAndToNone() throws IOException {
        try (ChartRelease release = new ChartRelease(directory)) {
            Path password = Files.writeString(release.resources.secret("root", "password"), PASSWORD + "\n");
            release.install(
                    "tls.issuer.name=ca,tls.peerIssuer.name=ca,tls.clientCertificates=true",
                    "auth.rootPasswordSecret=root",
                    PROMOTE_QUICKLY);
            assertThat(release.ctl(0, ROOT, "auth", "status")).contains("Authentication Status: true");
            release.ctl(0, ROOT, "put", "kept", "yes");

            Files.writeString(password, "another");
            assertFails(release.beginUpgrade("replicas=1"), "Cannot scale down to 1 replicas");
            assertFails(release.startHooks("post-upgrade"), "root's password is not the one in");
            Files.writeString(password, "two words");
            assertFails(release.startHooks("post-upgrade"), "no white space");
            Files.writeString(password, PASSWORD);

            release.upgrade("replicas=1");
            assertVotersHaveTheData(release, 1, ROOT);

            release.upgrade("replicas=3");
            String members = assertVotersHaveTheData(release, 3, ROOT);

            release.upgrade("replicas=0");
            release.upgrade("replicas=3");
            assertThat(assertVotersHaveTheData(release, 3, ROOT)).isEqualTo(members);
        }
    }

    private static void assertFails(List<Pod> jobs, String message) {
        assertThat(jobs).singleElement().satisfies(job -> {
            assertThat(ChartRelease.awaitExit(job)).as(job::log).isOne();
            assertThat(job.log()).contains(message);
        });
    }

    /** Returns the member list. */
    private static String assertVotersHaveTheData(ChartRelease release, int count, String... login) throws IOException {
        String members = release.ctl(0, with(login, "member", "list"));
        assertThat(members.lines().map(line -> line.replaceFirst("^\\w+, started, ([^,]+), .*, false$", "$1")))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, count)
                        .mapToObj(number -> "kvorum-" + number)
                        .toList());
        assertThat(release.ctl(count - 1, with(login, "get", "kept"))).isEqualTo("kept\nyes\n");
        return members;
    }

    private static String[] with(String[] flags, String... command) {
        return Stream.of(flags, command).flatMap(Stream::of).toArray(String[]::new);
    }
}
