package io.kvorum.engine.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.NoPeers;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.cluster.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The last criterion of the ranking. The simulated transport, which the other criteria are tested with, has no connection times. */
final class ConnectionOrderTest {
    @Test
    void c82_amongEqualVotersTheLongestConnectedComesFirst() {
        MemberId self = new MemberId(1);
        List<Member> members = LongStream.rangeClosed(1, 5)
                .mapToObj(id -> new Member(new MemberId(id), List.of("http://10.0.0." + id + ":2380"), id == 5))
                .toList();
        ClusterState cluster = new ClusterState();
        cluster.applyMembership(new Membership(members, List.of()), new WriteBatch());
        PeerTransport transport = new Connections(Map.of(2L, 30L, 3L, 40L, 4L, 20L, 5L, 10L));
        Succession succession =
                new Succession(self, cluster, transport, new PeerReports(self, cluster, transport.channel("progress")));

        assertThat(succession.rank(
                        new ConsensusStatus(ConsensusStatus.Role.LEADER, Optional.of(self), 1, 1, 1, 1, List.of())))
                .extracting(peer -> peer.id().value())
                .containsExactly(4L, 2L, 3L);
    }

    private record Connections(Map<Long, Long> since) implements PeerTransport {
        @Override
        public Optional<PeerState> peerState(MemberId member) {
            return Optional.ofNullable(since.get(member.value())).map(time -> new PeerState(time, 0));
        }

        @Override
        public PeerChannel channel(String name) {
            return new NoPeers().channel(name);
        }

        @Override
        public CompletionStage<Void> sendSnapshot(MemberId to, String channel, Bytes head, SnapshotSource source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void start() {}

        @Override
        public void setPeers(Membership membership) {}

        @Override
        public void close() {}
    }
}
