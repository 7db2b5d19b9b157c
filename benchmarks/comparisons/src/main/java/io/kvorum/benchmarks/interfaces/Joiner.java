package io.kvorum.benchmarks.interfaces;

import com.google.common.base.Preconditions;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.function.Predicate;

/** A learner that joins a store without authentication, and is removed again when it is closed. */
final class Joiner implements AutoCloseable {
    private static final long POLL_MILLISECONDS = 10;
    private static final int PROMOTION_ATTEMPTS = 500;

    private final Store store;
    private final MeasuredServer server;
    private final long id;

    /** Adds the learner, without starting it. */
    Joiner(Store store) {
        this.store = store;
        String founder = flag(store.member(), "--initial-cluster");
        server = store.product()
                .server()
                .withArguments(
                        "--name=joiner",
                        "--initial-cluster-state=existing",
                        "--initial-cluster=" + founder + ",joiner=http://127.0.0.1:{peer}")
                .create();
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs(flag(member(), "--initial-advertise-peer-urls"))
                .setIsLearner(true)
                .build();
        id = store.client()
                .call("Cluster/MemberAdd", add, MemberAddResponse.parser())
                .getMember()
                .getID();
    }

    /** The value of a flag in a member's command. */
    static String flag(MeasuredMember member, String name) {
        return member.command().stream()
                .filter(word -> word.startsWith(name + "="))
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .substring(name.length() + 1);
    }

    static String url(ServerSocket port) {
        return "http://127.0.0.1:" + port.getLocalPort();
    }

    long id() {
        return id;
    }

    MeasuredMember member() {
        return server.members().get(0);
    }

    /** Starts the learner, and waits until it has all data. */
    void catchUp() {
        server.launch();
        awaitApplied();
    }

    /** Repeats a promotion while the leader has not noticed yet that the learner is in sync. */
    void promote(Timer.Action promotion) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                promotion.run();
                awaitApplied();
                return;
            } catch (IOException | RuntimeException refused) {
                if (attempt == PROMOTION_ATTEMPTS || !refused.toString().contains("in sync with leader")) {
                    throw refused;
                }
                Thread.sleep(POLL_MILLISECONDS);
            }
        }
    }

    private void awaitApplied() {
        long committed = store.client().status().getRaftIndex();
        Predicate<BlockingClient> hasApplied = client -> {
            // Without a write after its snapshot, a new member of etcd may never become ready.
            store.client().deleteUnder("no-such-keys/");
            return client.status().getRaftAppliedIndex() >= committed;
        };
        Preconditions.checkState(
                member().await(hasApplied, POLL_MILLISECONDS, Store.TIMEOUT_SECONDS),
                "the new member has not caught up:\n%s",
                member().log());
    }

    @Override
    public void close() {
        try (server) {
            store.server().awaitRead(store.member());
            StatusResponse status = store.client().status();
            if (status.getLeader() == id) {
                MoveLeaderRequest back = MoveLeaderRequest.newBuilder()
                        .setTargetID(status.getHeader().getMemberId())
                        .build();
                member().address().call(Store.TIMEOUT_SECONDS, client -> {
                    client.call("Maintenance/MoveLeader", back);
                    return back;
                });
                store.server().awaitRead(store.member());
            }
            store.client()
                    .call(
                            "Cluster/MemberRemove",
                            MemberRemoveRequest.newBuilder().setID(id).build());
            member().kill();
        }
    }
}
