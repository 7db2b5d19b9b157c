package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.GrpcClient;
import io.kvorum.server.process.ChosenParts;
import io.kvorum.server.process.PackagedServer;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Starts the test kit's clusters with the packaged server and the {@link ChosenParts}. */
public final class Clusters {
    /** In milliseconds; long enough to keep the leader on a busy machine. */
    public static final String STABLE_ELECTION_TIMEOUT = "5000";

    /** The shipped election timeout, for tests that wait for many elections and tolerate additional ones. */
    public static final String FAST_ELECTIONS = "--election-timeout=1000";

    /**
     * The {@code --snapshot-catchup-entries} of a test that makes a follower need a snapshot. It exceeds the entries of a cluster's start.
     * Otherwise a member that starts late gets a snapshot, after which the leader does not truncate its log for up to a minute.
     */
    public static final String FEW_ENTRIES = "30";

    private static final Map<TestMember, GrpcClient> CLIENTS = new ConcurrentHashMap<>();

    private Clusters() {}

    /** Starts processes that all have these flags. A member that is created later does not inherit them. */
    public static TestCluster start(Path directory, int size, String... flags) {
        return start(directory, Collections.nCopies(size, List.of(flags)));
    }

    /** Starts one process for each list of flags. */
    public static TestCluster start(Path directory, List<List<String>> flags) {
        return start(directory, flags, Map.of());
    }

    /** The same with further environment variables. */
    public static TestCluster start(Path directory, List<List<String>> flags, Map<String, String> environment) {
        TestCluster.Builder builder = of(flags.size()).directory(directory).processes();
        PackagedServer.launcher().ifPresent(builder::program);
        for (int i = 0; i < flags.size(); i++) {
            builder.flags(i + 1, flags.get(i).toArray(String[]::new));
        }
        return builder.environment(all -> {
                    Map<String, String> variables = new HashMap<>(ChosenParts.variables(all, directory));
                    variables.putAll(PackagedServer.variables());
                    variables.putAll(environment);
                    return variables;
                })
                .start();
    }

    /** Returns a builder for a cluster that keeps its leader on a busy machine. A member's flags can override that. */
    public static TestCluster.Builder of(int size) {
        return TestCluster.of(size).setting("election-timeout", STABLE_ELECTION_TIMEOUT);
    }

    /** Returns a client that does not retry. It is closed with the member. */
    public static GrpcClient client(TestMember member) {
        GrpcClient client = CLIENTS.computeIfAbsent(member, absent -> {
            GrpcClient created = new GrpcClient(member.endpoint());
            member.onClose(created::close);
            return created;
        });
        client.skipBackoff();
        return client;
    }

    /** Blocks until all members follow one leader in one term. Unlike the test kit's method, it fails if a member is down. */
    static void awaitAgreement(TestCluster cluster) {
        cluster.awaitAgreement();
        assertThat(cluster.members()).as(cluster::logs).allMatch(TestMember::isRunning);
    }

    /** Blocks until the member reports that it has no leader. */
    static void awaitLossOfLeader(TestMember member) {
        Await.until(
                () -> member.name() + " has no leader\n" + member.log(),
                () -> member.status().filter(status -> status.getLeader() == 0).isPresent());
    }
}
