package io.kvorum.journal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberPromoteRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers with the default storage, under load, on a primary with a synchronous standby: kills, failovers and membership changes. */
@Tag("deep")
final class JournalFailuresIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private final List<MemberProcess> members = new ArrayList<>();

    @AfterEach
    void stopMembers() {
        members.forEach(MemberProcess::close);
    }

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (RealPostgres primary = RealPostgres.start();
                RealPostgres standby = primary.startStandby(true)) {
            primary.set("synchronous_standby_names", "*");
            primary.awaitResult("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'", "1");
            String url = primary.url().replace("/postgres?", ",127.0.0.1:" + standby.port() + "/postgres?");
            MemberProcess newcomer = member("n4", url);
            for (String name : List.of("n1", "n2", "n3")) {
                members.add(member(name, url));
            }
            members.forEach(member -> member.among(members).launch());
            members.forEach(MemberProcess::awaitServing);
            List<String> endpoints = new ArrayList<>(endpoints());
            endpoints.add(newcomer.endpoint());
            try (Writers writers = new Writers(endpoints)) {
                writers.awaitProgress();
                killAllButAFollower(writers);
                replaceLeaderWith(newcomer, writers);
                failOverWithUnconfirmedCommits(primary, standby, writers);
                members.forEach(member -> member.process().kill());
                members.forEach(MemberProcess::launch);
                members.forEach(MemberProcess::awaitServing);
                writers.awaitProgress();
                writers.verify(endpoints());
            }
        }
    }

    private MemberProcess member(String name, String url) {
        return new MemberProcess(name, directory.resolve(name), url)
                .with(
                        "--consensus-journal-leader-timeout=1s",
                        "--consensus-journal-snapshot-bytes=64k",
                        "--consensus-journal-kept-entries=100");
    }

    private List<String> endpoints() {
        return members.stream().map(MemberProcess::endpoint).toList();
    }

    private MemberProcess leader() {
        return Await.answer(
                LIMIT,
                () -> "a leader",
                () -> members.stream()
                        .filter(member -> member.status()
                                .filter(status ->
                                        status.getLeader() == status.getHeader().getMemberId())
                                .isPresent())
                        .findFirst());
    }

    private void killAllButAFollower(Writers writers) {
        List<MemberProcess> killed = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            killed.add(leader());
            killed.get(i).process().kill();
            writers.awaitProgress();
        }
        killed.forEach(MemberProcess::launch);
        killed.forEach(MemberProcess::awaitServing);
    }

    private void replaceLeaderWith(MemberProcess newcomer, Writers writers) {
        long id = whenAccepted(client -> client.cluster()
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(newcomer.peerUrl())
                        .setIsLearner(true)
                        .build())
                .getMember()
                .getID());
        members.add(newcomer);
        newcomer.among(members).launch("--initial-cluster-state=existing").awaitServing();
        whenAccepted(client -> client.cluster()
                .memberPromote(MemberPromoteRequest.newBuilder().setID(id).build()));

        MemberProcess removed = leader();
        long removedId =
                Await.answer(LIMIT, () -> "its id", removed::status).getHeader().getMemberId();
        whenAccepted(client -> client.cluster()
                .memberRemove(MemberRemoveRequest.newBuilder().setID(removedId).build()));
        assertThat(removed.process().exitStatus()).isZero();
        members.remove(removed);
        writers.awaitProgress();
    }

    /** Membership changes are refused until the members have been connected for a while, and the learner has caught up. */
    private <T> T whenAccepted(Function<EtcdClient, T> change) {
        List<String> refusals = new ArrayList<>();
        return Await.answer(LIMIT, () -> "a membership change; refused with " + refusals, () -> {
            try (EtcdClient client = leader().client()) {
                return Optional.of(change.apply(client));
            } catch (EtcdException refused) {
                refusals.add(refused.getMessage());
                return Optional.empty();
            }
        });
    }

    /** Cancelled waits make commits visible on the primary that the standby never receives. */
    private static void failOverWithUnconfirmedCommits(RealPostgres primary, RealPostgres standby, Writers writers)
            throws IOException {
        standby.set("primary_conninfo", "");
        primary.awaitResult("SELECT count(*) FROM pg_stat_replication", "0");
        for (int i = 0; i < 10; i++) {
            primary.awaitResult(
                    "SELECT bool_or(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'", "t");
        }
        primary.kill();
        standby.promote();
        writers.awaitProgress();
    }
}
