package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Maintenance;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.spi.MemberId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The keys of the v2 API in a cluster of whole engines. */
class KeysV2Test {
    private final EngineWorld world = EngineWorld.of(3);

    private KeyAnswer set(long member, String key, long ttl) {
        KeyWriteRequest.Builder request =
                KeyWriteRequest.newBuilder().setAction(Action.SET).setPath(key).setValue("x");
        if (ttl > 0) {
            request.setTtl(ttl);
        }
        return world.call(world.node(member).service(KeysV2.class)::write, request.build());
    }

    private KeyAnswer get(long member, String key, boolean quorum) {
        return world.call(world.node(member).service(KeysV2.class)::read, new KeysV2.Read(key, false, quorum));
    }

    private int hash(long member) {
        return world.call(world.node(member).service(Maintenance.class)::hash, HashRequest.getDefaultInstance())
                .getHash();
    }

    private static KeyError error(KeyAnswer answer) {
        return ((KeyAnswer.Refusal) answer).error();
    }

    @Test
    void v4v61_everyMemberTakesChangesAndHasThem() {
        assertThat(set(2, "/a", 0).index()).isEqualTo(4);
        assertThat(set(3, "/b", 0).index()).isEqualTo(5);
        assertThat(get(1, "/b", true)).isInstanceOf(KeyAnswer.Event.class);
        world.run(Duration.ofSeconds(1));
        assertThat(get(1, "/b", false).index()).isEqualTo(5);
    }

    @Test
    void v4_aPlainReadMayBeOldAndOneWithQuorumMustNot() {
        set(1, "/a", 0);
        world.node(3).consensus().delivering = false;
        set(1, "/b", 0);
        assertThat(error(get(3, "/b", false))).isEqualTo(KeyError.KEY_NOT_FOUND);
        assertThatThrownBy(() -> get(3, "/b", true)).hasMessageContaining("etcdserver: request timed out");
        world.node(3).consensus().delivering = true;
    }

    @Test
    void v5_keysSurviveRestartAndSnapshot() {
        set(1, "/a/b", 0);
        world.restart(2);
        world.run(Duration.ofSeconds(20));
        world.node(3).consensus().receiving = false;
        set(1, "/a/c", 0);
        SnapshotTransfer.run(world, 1, 3);
        world.node(3).consensus().receiving = true;
        for (long member = 1; member <= 3; member++) {
            assertThat(get(member, "/a/c", false).index()).isEqualTo(5);
        }
        world.run(Duration.ofSeconds(1));
        assertThat(hash(2)).isEqualTo(hash(1));
        assertThat(hash(3)).isEqualTo(hash(1));
    }

    @Test
    void v95_theClockOfTheMemberThatIsAskedSaysWhenALifetimeEnds() {
        world.node(2).runtime().setWallSkew(Duration.ofMinutes(5));
        long now = world.node(1).runtime().clock().wallMilliseconds();
        KeyAnswer.Event event = (KeyAnswer.Event) set(2, "/a", 60);
        assertThat(Duration.ofMillis(event.node().expiration() - now))
                .isBetween(Duration.ofMinutes(6), Duration.ofMinutes(6).plusSeconds(1));
    }

    @Test
    void v97_lifetimesEndEverywhereAlsoUnderANewLeader() {
        set(2, "/a", 2);
        set(2, "/b", 10);
        world.run(Duration.ofSeconds(3));
        assertThat(error(get(3, "/a", false))).isEqualTo(KeyError.KEY_NOT_FOUND);
        world.log.lead(new MemberId(3));
        world.run(Duration.ofSeconds(4));
        assertThat(get(1, "/b", false)).isInstanceOf(KeyAnswer.Event.class);
        world.run(Duration.ofSeconds(4));
        assertThat(error(get(1, "/b", false))).isEqualTo(KeyError.KEY_NOT_FOUND);
    }
}
