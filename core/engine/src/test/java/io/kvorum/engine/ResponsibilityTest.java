package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.engine.progress.ServiceDuty;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of three members does a service's background work (SVC-17). Member 1 leads at first. */
final class ResponsibilityTest {
    /** Less than the lifetime of a report. */
    private static final Duration HANDOVER = Duration.ofSeconds(2);

    private final EngineWorld world = EngineWorld.of(3);
    private final Set<Long> withService = new TreeSet<>();
    private final Set<Long> responsible = new TreeSet<>();

    /** @param order of the restarts */
    @ParameterizedTest
    @ValueSource(strings = {"123", "132", "213", "231", "312", "321"})
    void svc17_oneMemberWorksThroughoutARollingRestartThatAddsTheServiceAndOneThatRemovesIt(String order) {
        for (boolean adding : List.of(true, false)) {
            for (long id : order.chars().map(Character::getNumericValue).toArray()) {
                if (leader() == id) {
                    world.log.lead(new MemberId(id % 3 + 1));
                }
                crash(id);
                assertThatTheRightMemberWorks();
                world.restart(id);
                if (adding) {
                    addService(id, "queue");
                }
                assertThatTheRightMemberWorks();
            }
        }
    }

    private void assertThatTheRightMemberWorks() {
        world.run(HANDOVER);
        List<Long> expected = withService.contains(leader())
                ? List.of(leader())
                : withService.stream().limit(1).toList();
        for (int tick = 0; tick < 30; tick++) {
            assertThat(responsible)
                    .as("with the leader %d, and the service on %s", leader(), withService)
                    .containsExactlyElementsOf(expected);
            world.run(Duration.ofMillis(250));
        }
    }

    @Test
    void svc17_aListenerGetsTheCurrentStateAndEachChangeOnce() {
        List<Boolean> states = new ArrayList<>();
        ServiceDuty duty = addService(2, "queue");
        duty.listen(states::add);
        world.run(HANDOVER);
        world.log.lead(new MemberId(2));
        world.run(HANDOVER);
        duty.setRunning(false);
        world.run(HANDOVER);

        assertThat(states).containsExactly(false, true, false);
    }

    @Test
    void eachServiceHasItsOwnMember() {
        addService(2, "ticker");
        addService(3, "queue");

        assertResponsible(2L, 3L);
    }

    @Test
    void aMemberThatIsCutOffOrAppliesNothingLeavesTheWorkToTheNext() {
        addService(2, "queue");
        addService(3, "queue");
        assertResponsible(2L);

        world.node(2).consensus().delivering = false;
        world.addLearner();
        world.run(Duration.ofSeconds(6));
        assertResponsible(3L);

        world.node(2).consensus().delivering = true;
        world.log.deliver();
        assertResponsible(2L);

        world.network.isolate(new MemberId(2));
        world.run(Duration.ofSeconds(6));
        assertResponsible(3L);
    }

    @Test
    void noMemberWorksWithoutALeader() {
        addService(2, "queue");
        world.log.lead(null);

        assertResponsible();
    }

    @Test
    void aLearnerDoesNotWork() {
        long learner = world.addLearner();
        world.urls.put(new MemberId(learner), EngineWorld.url(9));
        world.start(learner);
        addService(learner, "queue");

        assertResponsible();
    }

    @Test
    void theOthersDoNotTakeOverWhileAnOlderReleaseLeads() {
        addService(2, "queue");
        crash(1);
        reportAsOlderRelease(new MemberId(1));
        assertResponsible();

        world.log.lead(new MemberId(3));
        assertResponsible(2L);
    }

    @Test
    void namesThatDoNotFitIntoAReportCountAsUnknown() {
        world.node(1).engine().responsibility().add("long".repeat(300)).setRunning(true);
        addService(2, "queue");

        assertResponsible();
    }

    private void assertResponsible(Long... members) {
        world.run(HANDOVER);
        assertThat(responsible).containsExactly(members);
    }

    private ServiceDuty addService(long id, String name) {
        ServiceDuty duty = world.node(id).engine().responsibility().add(name);
        duty.listen(now -> {
            if (now) {
                responsible.add(id);
            } else {
                responsible.remove(id);
            }
        });
        duty.setRunning(true);
        withService.add(id);
        return duty;
    }

    private void crash(long id) {
        world.node(id).runtime().crash();
        withService.remove(id);
        responsible.remove(id);
    }

    private long leader() {
        return world.log.leader.orElseThrow().value();
    }

    /** Starts a process that sends one report without the names. */
    private void reportAsOlderRelease(MemberId id) {
        SimulatedRuntime runtime = new SimulatedRuntime(world.simulation, "older", Path.of("older"));
        List<String> urls = List.of(EngineWorld.url(id.value()));
        PeerTransport peers = new SimulatedPeerTransportFactory(world.network)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(runtime, id, EngineWorld.CLUSTER_ID, "shared", urls));
        PeerChannel channel = peers.channel("progress");
        peers.setPeers(world.log.membership.toReach(id, world.log.membership));
        peers.start();
        world.run(Duration.ofSeconds(1));
        byte[] report = MemberProgress.newBuilder().setAppliedIndex(1).build().toByteArray();
        channel.send(new MemberId(2), PeerChannel.Urgency.URGENT, Bytes.wrap(report));
    }
}
