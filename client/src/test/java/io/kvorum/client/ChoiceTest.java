package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EndpointHealth.State;
import io.kvorum.client.Member.Traffic;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The choice of a member, without threads or sockets. */
final class ChoiceTest {
    private static final Duration EXPIRED = Duration.ofNanos(-1);

    private final List<String> started = new ArrayList<>();
    private final SimulatedMember a = new SimulatedMember("a");
    private final SimulatedMember b = new SimulatedMember("b");
    private final SimulatedMember c = new SimulatedMember("c");
    private final Choice<SimulatedMember> patient = choice(TestClients.NEVER, TestClients.NEVER);

    private Choice<SimulatedMember> choice(Duration slowThreshold, Duration connectLimit) {
        List<SimulatedMember> all = List.of(a, b, c);
        return new Choice<>(all, all, Traffic.CALLS, 0, Deadline.NEVER, slowThreshold, connectLimit);
    }

    /** Polls until the short wait for probes is over. */
    private SimulatedMember chosenAtLast() {
        Choice<SimulatedMember> choice = choice(EXPIRED, EXPIRED);
        SimulatedMember chosen = choice.poll();
        for (; chosen == null; chosen = choice.poll()) {
            choice.due().park();
        }
        return chosen;
    }

    @Test
    void aReadyMemberIsChosenWithoutStartingAnything() {
        a.connected = true;
        a.health.failed(0, Remedy.LEARNER);
        c.connected = true;

        assertThat(patient.poll()).isSameAs(c);
        assertThat(started).isEmpty();
    }

    @Test
    void oneConnectionIsEnoughIfItSucceedsInTime() {
        assertThat(patient.poll()).isNull();
        a.connected = true;

        assertThat(patient.poll()).isSameAs(a);
        assertThat(started).containsExactly("connect a");
    }

    @Test
    void silentMembersArePassedOverInOrder() {
        Choice<SimulatedMember> choice = choice(EXPIRED, TestClients.NEVER);
        assertThat(choice.poll()).isNull();
        assertThat(started).startsWith("connect a", "connect b", "connect c");

        b.connected = true;
        assertThat(choice.poll()).isSameAs(b);
    }

    @Test
    void aFailedConnectionIsChosenSoThatTheCallLearnsItsReason() {
        assertThat(patient.poll()).isNull();
        a.refused = true;

        assertThat(patient.poll()).isSameAs(a);
    }

    @Test
    void allAreProbedIfAllHaveFailedAndTheFirstToRecoverIsChosen() {
        failAll();
        assertThat(patient.poll()).isNull();
        assertThat(started).startsWith("probe a", "probe b", "probe c");

        c.connected = true;
        c.health.served();
        assertThat(patient.poll()).isSameAs(c);
    }

    @Test
    void anUnfitMemberIsBetterThanOneThatIsDown() {
        failAll();
        b.health.failed(0, Remedy.OTHER_MEMBER);

        assertThat(chosenAtLast()).isSameAs(b);
    }

    @Test
    void aMemberThatRefusesConnectionsIsBetterThanASilentOne() {
        failAll();
        c.refused = true;

        assertThat(chosenAtLast()).isSameAs(c);
    }

    private void failAll() {
        List.of(a, b, c).forEach(member -> member.health.connectFailed(0, "timed out"));
    }

    private final class SimulatedMember implements Choice.Candidate {
        private final EndpointHealth health = new EndpointHealth(Duration.ofMillis(250));
        private final String name;
        private boolean connected;
        private boolean refused;

        SimulatedMember(String name) {
            this.name = name;
        }

        @Override
        public State state(Traffic traffic) {
            return health.state(0, connected);
        }

        @Override
        public boolean isProbing() {
            return health.isProbing() && !refused;
        }

        @Override
        public void probe() {
            if (health.beginProbe(0)) {
                started.add("probe " + name);
            }
        }

        @Override
        public void connectSoon(Traffic traffic) {
            started.add("connect " + name);
        }

        @Override
        public boolean hasSettled(Traffic traffic, long since) {
            return connected || refused;
        }
    }
}
