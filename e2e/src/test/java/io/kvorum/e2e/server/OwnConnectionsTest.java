package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.Kvorum;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Members whose consensus has connections of its own ask one another over the chosen transport all the same. */
final class OwnConnectionsTest {
    private static final int LIMIT_SECONDS = 90;

    private final SharedListPlugin consensus = new SharedListPlugin();
    private final List<String> urls =
            List.of("http://127.0.0.1:" + ServerProcess.freePort(), "http://127.0.0.1:" + ServerProcess.freePort());

    private Kvorum start(int number) {
        return Kvorum.embedded()
                .plugin(consensus)
                .inMemory()
                .port(0)
                .setting("consensus", "shared-list")
                .setting("peer-transport", "grpc")
                .setting("name", "n" + number)
                .setting("listen-peer-urls", urls.get(number))
                .setting("initial-advertise-peer-urls", urls.get(number))
                .setting("initial-cluster", "n0=" + urls.get(0) + ",n1=" + urls.get(1))
                .start();
    }

    @Test
    void whatOnlyTheLeaderKnowsIsAnsweredByEveryMember() throws Exception {
        CompletableFuture<Kvorum> other =
                CompletableFuture.supplyAsync(() -> start(1), task -> new Thread(task).start());
        try (Kvorum one = start(0);
                Kvorum two = other.get(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            for (Kvorum asked : List.of(one, two)) {
                try (GrpcClient client = new GrpcClient(asked.clientEndpoint())) {
                    assertThatLeasesHaveTime(client);
                    assertThatMembersMove(client);
                }
            }
        }
    }

    /** The leader counts the time. */
    private static void assertThatLeasesHaveTime(GrpcClient client) {
        long lease = client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
        long left = client.lease()
                .leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(lease).build())
                .getTTL();
        assertThat(left).isBetween(1L, 600L);
    }

    /** The leader judges the change, whose entry carries no context here (CON-13). */
    private static void assertThatMembersMove(GrpcClient client) {
        Member first = client.cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembers(0);
        String further = "http://127.0.0.2:" + ServerProcess.freePort();
        assertThat(client.cluster()
                        .memberUpdate(MemberUpdateRequest.newBuilder()
                                .setID(first.getID())
                                .addAllPeerURLs(first.getPeerURLsList())
                                .addPeerURLs(further)
                                .build())
                        .getMembers(0)
                        .getPeerURLsList())
                .contains(further);
    }
}
