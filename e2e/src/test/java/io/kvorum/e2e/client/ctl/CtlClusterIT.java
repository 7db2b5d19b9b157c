package io.kvorum.e2e.client.ctl;

import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.transcript.Step;
import io.kvorum.e2e.fixtures.transcript.TranscriptReader;
import io.kvorum.e2e.fixtures.transcript.TranscriptRunner;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users of etcdctl 3.7.1 saw with three members of etcd, seen with three members of this process. */
final class CtlClusterIT {
    private static final String HOST = "127.0.0.1:";

    // Lines of the recordings between which something happens to members
    private static final int NO_QUORUM = 515;
    private static final int TOO_EARLY = 102;
    private static final int FIRST_ADD = 110;
    private static final int FOURTH_STARTED = 217;
    private static final int LEARNER_ADD = 267;
    private static final int LEARNER_STARTED = 338;
    private static final int PROMOTION = 379;

    @TempDir
    Path directory;

    private final Map<String, Kvorum> members = new HashMap<>();
    private final Map<String, String> here = new HashMap<>();
    private TranscriptRunner runner;

    @BeforeEach
    void start() throws Exception {
        for (int i = 1; i <= 5; i++) {
            here.put(HOST + (12 + i) + "379", HOST + ServerProcess.freePort());
            here.put(HOST + (12 + i) + "380", HOST + ServerProcess.freePort());
        }
        here.put(HOST + "19999", HOST + ServerProcess.freePort());
        here.put("<FOLLOWER_1_ENDPOINT>", client(1));
        here.put("<FOLLOWER_2_ENDPOINT>", client(2));
        here.put("<LEADER_ENDPOINT>", client(3));
        here.put(HOST + "16390", HOST + "64390");
        List<CompletableFuture<Void>> starts = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            int number = i;
            starts.add(CompletableFuture.runAsync(
                    () -> start(number, "new", founders(3)), task -> new Thread(task).start()));
        }
        CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new)).join();
        runner = InProcessLauncher.runner(
                directory, here, () -> Http.metric("http://" + client(1), "etcd_debugging_mvcc_watcher_total"));
    }

    @AfterEach
    void stop() {
        members.values().forEach(Kvorum::close);
    }

    private String client(int member) {
        return Objects.requireNonNull(here.get(HOST + (12 + member) + "379"));
    }

    private String peer(int member) {
        return "http://" + here.get(HOST + (12 + member) + "380");
    }

    private String founders(int count) {
        List<String> all = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            all.add("n" + i + "=" + peer(i));
        }
        return String.join(",", all);
    }

    private void start(int number, String state, String cluster) {
        Kvorum member = Kvorum.embedded()
                .inMemory()
                .port(Integer.parseInt(client(number).substring(HOST.length())))
                .setting("name", "n" + number)
                .setting("listen-peer-urls", peer(number))
                .setting("initial-advertise-peer-urls", peer(number))
                .setting("initial-cluster", cluster)
                .setting("initial-cluster-state", state)
                .setting("initial-cluster-token", "etcd-cluster-1")
                .start();
        synchronized (members) {
            members.put("n" + number, member);
        }
    }

    private Map<Integer, String> replay(String transcript, IntPredicate lines) {
        List<Step> steps = TranscriptReader.read("v3.7/" + transcript).stream()
                .filter(step -> lines.test(step.line()))
                .toList();
        return runner.differences(steps);
    }

    /** T130–T135, T230–T254, T414. */
    @Test
    void endpoints() throws Exception {
        Map<Integer, String> differences = replay("09-endpoint", line -> line < 9);
        // The third member led when this was recorded.
        leadByThird();
        differences.putAll(replay("09-endpoint", line -> line >= 9 && line < NO_QUORUM));
        for (String lost : List.of("n2", "n3")) {
            Objects.requireNonNull(members.remove(lost)).close();
        }
        differences.putAll(replay("09-endpoint", line -> line >= NO_QUORUM));
        KnownDifferences.of("09-endpoint").compare(differences);
    }

    private void leadByThird() {
        try (EtcdClient third = EtcdClient.of(client(3));
                EtcdClient all = EtcdClient.of(client(1), client(2), client(3))) {
            long id = third.maintenance()
                    .status(StatusRequest.getDefaultInstance())
                    .getHeader()
                    .getMemberId();
            Await.until(() -> "the third member leads", () -> {
                try {
                    // The member that leads does it, the others refuse.
                    all.maintenance()
                            .moveLeader(MoveLeaderRequest.newBuilder()
                                    .setTargetID(id)
                                    .build());
                } catch (EtcdException elsewhere) {
                    return false;
                }
                return third.maintenance()
                                .status(StatusRequest.getDefaultInstance())
                                .getLeader()
                        == id;
            });
        }
    }

    /** T200–T226: members are added, started, promoted and removed. */
    @Test
    void membership() throws Exception {
        runner.endpoints(client(1) + "," + client(2) + "," + client(3));
        for (int any : List.of(1, 3)) {
            // Any of them may have answered.
            here.put("\"member_id\":<MEMBER_ID_" + any + "_DEC>", "\"member_id\":<MEMBER_ID_ANY_DEC>");
            here.put("\"MemberID\" : <MEMBER_ID_" + any + "_DEC>", "\"MemberID\" : <MEMBER_ID_ANY_DEC>");
            here.put("\"member_id\":\"<MEMBER-ID-000" + any + ">", "\"member_id\":\"<MEMBER-ID-ANY>");
            here.put("\"MemberID\" : <MEMBER-ID-000" + any + ">", "\"MemberID\" : <MEMBER-ID-ANY>");
        }
        Map<Integer, String> differences = replay("08-member", line -> line < TOO_EARLY);
        differences.putAll(replayUntilItFits(FIRST_ADD));
        differences.putAll(replay("08-member", line -> line > FIRST_ADD && line < FOURTH_STARTED));
        start(4, "existing", founders(3) + ",n4=" + peer(4));
        differences.putAll(replay("08-member", line -> line > FOURTH_STARTED && line < LEARNER_ADD));
        differences.putAll(replayUntilItFits(LEARNER_ADD));
        differences.putAll(replay("08-member", line -> line > LEARNER_ADD && line < LEARNER_STARTED));
        start(5, "existing", founders(3) + ",n5=" + peer(5));
        differences.putAll(replay("08-member", line -> line > LEARNER_STARTED && line < PROMOTION));
        differences.putAll(replayUntilItFits(PROMOTION));
        differences.putAll(replay("08-member", line -> line > PROMOTION));
        KnownDifferences.of("08-member").compare(differences);
    }

    /** Members have to be connected for a while, and learners have to catch up. */
    private Map<Integer, String> replayUntilItFits(int line) {
        List<Map<Integer, String>> last = new ArrayList<>();
        Await.holdsWithin(Duration.ofSeconds(30), () -> {
            last.add(replay("08-member", at -> at == line));
            return last.get(last.size() - 1).isEmpty();
        });
        return last.get(last.size() - 1);
    }
}
