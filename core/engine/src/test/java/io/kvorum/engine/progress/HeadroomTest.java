package io.kvorum.engine.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.kvorumpb.MemberProgress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HeadroomTest {
    private static boolean existsWith(MemberProgress.Builder peer) {
        return Headroom.exists(10_000, Stream.of(at(10_000).build(), peer.build()));
    }

    private static MemberProgress.Builder at(long appliedIndex) {
        return MemberProgress.newBuilder().setAppliedIndex(appliedIndex);
    }

    @Test
    void oneFollowerThatLagsOrLacksSpaceIsEnoughToHoldBack() {
        assertThat(existsWith(at(9_000))).isTrue();
        assertThat(existsWith(at(7_000))).isFalse();
        assertThat(existsWith(at(10_000).setLogLacksSpace(true))).isFalse();
    }

    @Test
    void aStalledFollowerIsNotWaitedFor() {
        assertThat(existsWith(at(1).setStall("no entries are being applied"))).isTrue();
    }
}
