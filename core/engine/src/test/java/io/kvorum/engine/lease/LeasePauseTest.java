package io.kvorum.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.lease.LeaseAuthority.Standing;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease of 10 s at a leader that cannot take renewals for a while. */
final class LeasePauseTest {
    private final LeaseWorld world = new LeaseWorld(1);
    private final FakeKeepAliveClient client = new FakeKeepAliveClient(world.reads);

    LeasePauseTest() {
        world.clock.onLeading(1);
        world.simulation.settle();
        world.grant(1, 10);
    }

    @ParameterizedTest(name = "{0} s after waking")
    @ValueSource(doubles = {0, 0.1})
    void aRenewalThatWaitedThroughAPauseSucceeds(double delay) {
        world.run(9.8);
        pause(15);
        if (delay > 0) {
            world.run(delay);
        }
        client.renew(1);
        assertThat(client.answers).containsExactly("1:10@1");

        world.run(9.9);
        assertThat(world.ends).isEmpty();
        world.run(1);
        assertThat(world.ends).containsKey(1L);
    }

    @Test
    void aPauseKeepsTheRemainingTimeAndDoesNotRenew() {
        world.run(4);
        pause(3_600);
        assertThat(world.clock.secondsLeft(world.table.find(1))).isEqualTo(6);
        world.run(5.9);
        assertThat(world.ends).isEmpty();
        world.run(1);
        assertThat(world.ends).containsKey(1L);
    }

    @Test
    void timeWithoutAQuorumDoesNotCount() {
        world.run(4);
        world.standing = Standing.UNCONFIRMED;
        world.quorum = false;
        world.run(15);
        assertThat(world.proposals).isEmpty();

        // A distant quorum never leaves a leader confirmed, but answers each request for a confirmation.
        world.quorum = true;
        world.run(7);
        assertThat(world.ends).containsKey(1L);
    }

    @ParameterizedTest(name = "running for {0} s")
    @ValueSource(doubles = {0.001, 0.3, 0.6, 2})
    void repeatedPausesExpireOnlyTheLeaseThatIsNotRenewed(double running) {
        world.grant(2, 10);
        for (int i = 0; i < 25; i++) {
            pause(15);
            world.run(running);
            client.renew(2);
        }
        assertThat(world.ends).containsOnlyKeys(1L);
    }

    @Test
    void aSlowMemberStillExpiresTheLease() {
        world.runtime.setLaneDelay("lease", Duration.ofSeconds(1));
        world.run(30);
        assertThat(world.ends).containsKey(1L);
    }

    private void pause(double seconds) {
        world.runtime.pause();
        world.run(seconds);
        world.runtime.resume();
    }
}
