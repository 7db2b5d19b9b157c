package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.MemberId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeadershipTest {
    private final EngineWorld world = EngineWorld.of(3);

    @Test
    void svc7_aListenerGetsTheCurrentStateAndEachChangeOnce() {
        List<Boolean> first = new ArrayList<>();
        List<Boolean> second = new ArrayList<>();
        world.node(1).engine().leadership().listen(first::add);
        world.node(2).engine().leadership().listen(second::add);

        for (MemberId leader : new MemberId[] {new MemberId(2), null, new MemberId(3), new MemberId(1)}) {
            world.log.lead(leader);
            world.run(Duration.ofSeconds(1));
        }

        assertThat(first).containsExactly(true, false, true);
        assertThat(second).containsExactly(false, true, false);
    }
}
