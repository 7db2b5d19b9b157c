package io.kvorum.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.tck.Await;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member relies on a rename or a new file only after it has synced the directory. The test plays the second member. */
@Tag("slow")
final class DirectorySyncTest {
    private static final MemberId OTHER = new MemberId(2);
    private static final Duration NEVER = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final String network = UUID.randomUUID().toString();
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final List<Path> synced = new CopyOnWriteArrayList<>();
    // The state that would survive a power loss
    private volatile String durableTermAndVote = "";
    private volatile Optional<Path> durableSegment = Optional.empty();
    private volatile boolean diskFails;
    /** The durable term and vote when the member's first request arrived. */
    private final CompletableFuture<String> atFirstRequest = new CompletableFuture<>();

    @SuppressWarnings("NullAway.Init") // set by start
    private ClusterMember member;

    @SuppressWarnings("NullAway.Init") // set by start
    private PeerTransport other;

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
    }

    private ClusterMember newMember(long id, Duration election) {
        RatisSettings settings = new RatisSettings(Duration.ofMillis(20), election, false, 10_000, 10);
        return new ClusterMember(id, directory.resolve("member-" + id), network, settings, new CommonHistory());
    }

    private void start(Duration election, boolean alone) {
        member = newMember(1, election);
        member.useVolume(new VolumeDecorator(Volume.local()) {
            @Override
            public void syncDirectory(Path folder) throws IOException {
                sync(folder);
            }
        });
        closers.push(member::close);
        if (alone) {
            member.start(new Bootstrap.New(new Membership(List.of(member.member(false)), List.of())));
            return;
        }
        var second = newMember(OTHER.value(), election).member(false);
        Membership founders = new Membership(List.of(member.member(false), second), List.of());
        ThreadedRuntime runtime = new ThreadedRuntime(directory);
        closers.push(runtime::close);
        other = new MemoryPlugin()
                .peerTransportFactories()
                .get(0)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(runtime, OTHER, 0xc1, "ratis", second.peerUrls()));
        closers.push(other::close);
        other.channel(PeerRequests.CHANNEL).receive(new Recording());
        other.setPeers(founders);
        other.start();
        member.start(new Bootstrap.New(founders));
        Await.until(
                () -> other.peerState(member.id()).filter(PeerState::connected).isPresent(), 90, "a connection");
    }

    private void sync(Path folder) throws IOException {
        if (diskFails) {
            throw new IOException("input/output error");
        }
        synced.add(folder);
        if (folder.equals(member.log().current())) {
            durableTermAndVote = Files.readString(folder.resolve("raft-meta"));
            durableSegment = member.log().openSegment();
        }
    }

    private final class Recording implements PeerReceiver {
        @Override
        public void onMessage(MemberId from, Bytes message) {}

        @Override
        public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
            atFirstRequest.complete(durableTermAndVote);
            return CompletableFuture.failedFuture(new IOException("no vote"));
        }

        @Override
        public CompletionStage<SnapshotSink> onSnapshot(MemberId from, Bytes head) {
            return CompletableFuture.failedFuture(new IOException("no snapshot"));
        }
    }

    private RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(Configuration.peerId(OTHER).toByteString())
                .setReplyId(Configuration.peerId(member.id()).toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(RatisMember.groupId(0xc1)).toByteString()))
                .build();
    }

    private CompletionStage<Bytes> call(PeerMessage.Kind kind, MessageLite request) {
        return other.channel(PeerRequests.CHANNEL)
                .call(new PeerTarget.Known(member.id()), PeerMessage.encode(kind, request), NEVER);
    }

    private CompletionStage<Bytes> requestVote() {
        return call(
                PeerMessage.Kind.VOTE,
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header())
                        .setCandidateTerm(7)
                        .setCandidateLastEntry(
                                TermIndexProto.newBuilder().setTerm(6).setIndex(6))
                        .build());
    }

    @Test
    void aVoteIsDurableBeforeTheResponse() throws IOException {
        start(NEVER, false);
        RequestVoteReplyProto reply =
                RequestVoteReplyProto.parseFrom(Await.result(requestVote()).toByteBuffer());
        assertThat(reply.getServerReply().getSuccess()).isTrue();
        assertThat(durableTermAndVote.lines()).contains("term=7", "votedFor=" + OTHER);
        assertThat(synced).contains(member.log().group(), member.log().root());
    }

    @Test
    void aCandidatesOwnVoteIsDurableBeforeItsRequest() {
        start(Duration.ofMillis(200), false);
        assertThat(Await.result(atFirstRequest).lines()).contains("votedFor=" + member.id());
    }

    @Test
    void aLeadersTermIsDurableBeforeTheResponseAndIsSyncedOnce() {
        start(NEVER, false);
        AppendEntriesRequestProto heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(9)
                .setLeaderCommit(-1)
                .build();
        Await.result(call(PeerMessage.Kind.APPEND, heartbeat));
        assertThat(durableTermAndVote.lines()).contains("term=9");
        synced.clear();
        Await.result(call(PeerMessage.Kind.APPEND, heartbeat));
        assertThat(synced).isEmpty();
    }

    @Test
    void aNewSegmentIsDurableBeforeItsEntriesCommitAndIsSyncedOnce() {
        start(NEVER, true);
        Await.until(member::leads, 90, "a leader");
        Optional<Path> first = member.log().openSegment();
        synced.clear();
        for (int i = 1; i <= 20; i++) {
            int expected = i;
            member.propose(i + "x".repeat(500));
            Await.until(() -> member.machine().commandCount() == expected, 90, "command " + i);
            assertThat(durableSegment).isPresent().isEqualTo(member.log().openSegment());
        }
        assertThat(durableSegment).isNotEqualTo(first);
        assertThat(synced).as("syncs for 20 entries in segments of 4 KiB").hasSizeLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDirectoryThatHidesTheLogIsLeftUnchanged(boolean leads) throws IOException {
        start(NEVER, leads);
        Await.until(() -> member.leads() == leads, 90, "the member's role");
        LogDirectory log = member.log();
        // As with a mount, open files stay usable while their paths lead elsewhere.
        Files.move(log.root(), directory.resolve("hidden"));
        Files.createDirectories(log.current());
        Path segment = Files.writeString(log.current().resolve("log_inprogress_0"), "other data");

        if (leads) {
            member.propose("x".repeat(3_000));
            member.propose("y".repeat(3_000));
        } else {
            requestVote();
        }
        Await.until(() -> member.halted() != null, 90, "the halt");
        member.close();

        assertThat(log.current().toFile().list()).containsExactly("log_inprogress_0");
        assertThat(segment).hasContent("other data");
        assertThat(member.halted()).contains("cannot use the Ratis log", "replaced");
    }

    @Test
    void aFailedSyncHaltsTheMemberAndGrantsNoVote() {
        start(NEVER, false);
        diskFails = true;
        CompletableFuture<Bytes> response = requestVote().toCompletableFuture();
        Await.until(() -> member.halted() != null, 90, "the halt");
        assertThat(member.halted())
                .contains("cannot sync", member.log().current().toString());
        other.close();
        Await.until(response::isDone, 90, "the request to fail");
        assertThat(response).isCompletedExceptionally();
    }
}
