package io.kvorum.server.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.join.BarrierResponse;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerReceiver;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FounderBarrierTest {
    @Test
    void aRunningMemberGetsNoListFromWhichItCouldInferAHistory() {
        Bytes list = Bytes.wrap(new byte[] {1});
        PeerReceiver barrier = new BarrierResponse(list);

        assertThat(barrier.onCall(Optional.empty(), MembersProtocol.REQUEST)).isCompletedWithValue(list);
        assertThat(barrier.onCall(Optional.of(new MemberId(1)), MembersProtocol.REQUEST))
                .isCompletedExceptionally();
    }
}
