package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Signal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A job that works in steps, such as applying a backlog of entries, must not keep other work from its thread. */
final class LaneFairnessTest {
    private final List<String> ran = new ArrayList<>();
    private final LaneGroup group = new LaneGroup((lane, failure) -> ran.add(failure.toString()));
    private final Lane apply = group.addLane("apply", 16);
    private final Lane raft = group.addLane("raft", 16);
    private final Signal nextStep = apply.signal(this::step);
    private int stepsLeft = 3;

    @Test
    void anotherLaneRunsBetweenTheSteps() {
        nextStep.raise();
        raft.signal(() -> ran.add("heartbeat")).raise();

        runUntilIdle();

        assertThat(ran).containsExactly("step", "heartbeat", "step", "step");
    }

    @Test
    void aTaskOfTheSameLaneRunsBetweenTheSteps() {
        nextStep.raise();
        apply.offer(() -> ran.add("timer"));

        runUntilIdle();

        assertThat(ran).containsExactly("step", "timer", "step", "step");
    }

    private void step() {
        ran.add("step");
        if (--stepsLeft > 0) {
            nextStep.raise();
        }
    }

    private void runUntilIdle() {
        while (group.isWaiting()) {
            group.runLanes();
        }
    }
}
