package io.kvorum.replication.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgressTest {
    /**
     * A disk that lied about a sync loses what its member has acknowledged. If each denial brought the same entries at once,
     * and the network repeated some of both, there would soon be nothing else on it.
     */
    @Test
    void whoDeniesWhatHeAcknowledgedIsAskedAgainWithTheNextHeartbeatOnly() {
        Progress progress = new Progress(11, 8, 1 << 20);
        progress.accepted(10);
        assertThat(progress.rejected(11, 3)).isTrue();
        progress.noteSent(20, 100, 5);
        assertThat(progress.rejected(10, 3)).isFalse();
        assertThat(progress.paused()).isTrue();
        progress.allowProbe();
        assertThat(progress.paused()).isFalse();
        assertThat(progress.next()).isEqualTo(11);
    }

    @Test
    void aForgottenMatchLetsTheLeaderProbeBelowIt() {
        Progress progress = new Progress(11, 8, 1 << 20);
        progress.accepted(10);
        progress.forgetMatch();
        assertThat(progress.match()).isZero();
        assertThat(progress.rejected(10, 3)).isTrue();
        assertThat(progress.next()).isEqualTo(3);
    }
}
