package io.kvorum.e2e.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.examples.queue.QueuePlugin;
import io.kvorum.tck.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue's reaper runs while only some real servers have the queue. {@code ResponsibilityTest} covers all orders in simulated time. */
@Tag("deep")
final class QueueRolloutIT {
    @TempDir
    Path directory;

    private Path plugins;
    private int jobs;

    @BeforeEach
    void writePlugin() throws IOException {
        plugins = Files.createDirectory(directory.resolve("plugins"));
        PluginJar.write(plugins.resolve("queue.jar"), QueuePlugin.class, "(?!.*(Test|Grpc)).*\\.class");
    }

    @Test
    void svc17_theReaperRunsOnTheOnlyFollowerThatHasTheQueue() {
        try (TestCluster cluster = Clusters.start(directory, 3)) {
            TestMember follower = cluster.member(3);
            cluster.transferLeadership(cluster.member(1));
            follower.stop();
            launch(follower, true);

            awaitReaper(cluster, List.of(follower));
            assertThat(follower.leads()).isFalse();
        }
    }

    @Test
    @Tag("deep")
    void svc17_theReaperRunsWhileAnyMemberHasTheQueue() {
        try (TestCluster cluster = Clusters.start(directory, 3, "--warm-up=0s", Clusters.FAST_ELECTIONS)) {
            List<TestMember> with = new ArrayList<>();
            for (boolean adding : List.of(true, false)) {
                for (TestMember member : cluster.members()) {
                    member.stop();
                    with.remove(member);
                    awaitReaper(cluster, with);
                    launch(member, adding);
                    if (adding) {
                        with.add(member);
                    }
                    cluster.members().stream()
                            .filter(other -> !with.contains(other))
                            .findFirst()
                            .ifPresent(cluster::transferLeadership);
                    awaitReaper(cluster, with);
                }
            }
        }
    }

    private void launch(TestMember member, boolean withQueue) {
        member.launch(withQueue ? new String[] {"--plugin-dir=" + plugins, "--services=queue"} : new String[0]);
        member.awaitReady();
    }

    /** Stores a job that is long overdue, and waits until it is ready. */
    private void awaitReaper(TestCluster cluster, List<TestMember> with) {
        if (!with.isEmpty()) {
            String job = "job" + jobs++;
            cluster.put("queue/taken/0000000000000001-1/" + job, "work");
            Await.until(() -> cluster.get("queue/ready/" + job).isPresent(), 120, "the reaper of " + with);
            Await.until(
                    () -> with.stream()
                                    .mapToDouble(QueueRolloutIT::responsibility)
                                    .sum()
                            == 1,
                    120,
                    "one responsible member");
        }
    }

    private static double responsibility(TestMember member) {
        return Http.metric(member.endpoint(), "kvorum_service_responsible.*queue.*");
    }
}
