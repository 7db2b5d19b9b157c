package io.kvorum.engine.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.engine.join.SecondClusterException;
import io.kvorum.engine.lifecycle.Inspection.Identity;
import io.kvorum.engine.lifecycle.LifeCycle.Mode;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class LifeCycleTest {

    private static final long CLUSTER = 7;
    private static final MemberId FOUNDER = new MemberId(1);
    private static final Membership MEMBERS =
            new Membership(List.of(new Member(FOUNDER, List.of("http://n1"), false)), List.of());
    private static final Decision JOIN = new Decision.Join(CLUSTER, new MemberId(9), MEMBERS);
    private static final Stop DAMAGE = Stop.of(new ComponentException("replace it", new DataLossException("damaged")));
    private static final Stop REPLACED = new Stop(Stop.Kind.DIRECTORY_REPLACED, new ComponentException("mounted"));

    @Test
    void intactDataIsRestartedWithoutAskingAnyPeer() {
        Host host = new Host(Mode.REJOIN, withMember("volume"));
        assertThat(host.events).containsExactly("restart");
    }

    @Test
    void damagedDataIsSetAsideOnlyAfterANewIdIsGranted() {
        Host host = new Host(Mode.REJOIN, withMember("volume"));
        host.stop.complete(DAMAGE);
        assertThat(host.events).containsExactly("restart", "apply Lost");
        host.decision.complete(JOIN);
        assertThat(host.events).endsWith("set aside", "record 9", "run Join");
    }

    @Test
    void aVolumeThatAppearsBeforeTheFoundingIsRestarted() {
        Host host = new Host(Mode.REJOIN, new Volume("root"));
        host.files.recordAgreement();
        host.visible = withMember("volume");
        assertThat(host.files.isUnchanged()).isFalse();
        host.decision.complete(new Decision.Found());
        assertThat(host.events).containsExactly("apply Empty", "record 1", "restart");
    }

    @Test
    void aVolumeThatAppearsBeforeAReplacementKeepsItsData() {
        Host host = new Host(Mode.REJOIN, new Volume("root"));
        host.visible = withMember("volume");
        host.decision.complete(JOIN);
        assertThat(host.events).containsExactly("apply Empty", "restart");
    }

    @Test
    void filesThatReturnAfterAFailedStartAreTriedAgain() {
        Host host = new Host(Mode.REJOIN, withMember("volume"));
        host.stop.complete(DAMAGE);
        host.visible.files++;
        host.decision.complete(new Decision.DirectoryChanged());
        assertThat(host.events).containsExactly("restart", "apply Lost", "restart");
    }

    @Test
    void aMarkOutlastsTheProcessButNotAStartWithoutAutomaticRejoin() {
        Volume volume = withMember("volume");
        new Host(Mode.REJOIN, volume).lifeCycle.onHalt(DAMAGE);
        assertThat(volume.lostMark).contains("damaged");

        Host alone = new Host(Mode.REJOIN, volume);
        alone.decision.complete(new Decision.NoOtherMember());
        assertThat(alone.events).containsExactly("apply Lost");
        assertThat(alone.end.join().failure()).hasMessageContaining("once without --auto-rejoin");

        assertThat(new Host(Mode.MANUAL, volume).events).containsExactly("restart");
        assertThat(volume.lostMark).isEmpty();
    }

    @Test
    void withoutAutomaticRejoinTheProcessEnds() {
        for (Stop stop : List.of(DAMAGE, Stop.removed(), REPLACED)) {
            Host host = new Host(Mode.MANUAL, withMember("volume"));
            host.lifeCycle.onHalt(stop);
            host.stop.complete(stop);
            assertThat(host.end).isCompletedWithValue(stop);
            assertThat(host.visible.lostMark).isEmpty();
        }
    }

    @Test
    void aSecondCopyOfTheRunningMemberIsAConflict() {
        Host host = new Host(Mode.REJOIN, withMember("root"));
        host.visible = withMember("volume");
        host.stop.complete(REPLACED);
        assertThat(host.events).containsExactly("restart", "conflict on volume");
        assertThat(host.end.join().failure()).isInstanceOf(SecondClusterException.class);
    }

    @Test
    void dataOfAnotherMemberIsAConflictUnlessTheClusterHasRemovedIt() {
        for (boolean removed : List.of(false, true)) {
            Volume root = withMember("root");
            root.identity = Optional.of(new Identity(CLUSTER, new MemberId(5), true, true));
            Host host = new Host(Mode.REJOIN, root);
            host.visible = withMember("volume");
            host.stop.complete(REPLACED.afterServing(removed ? List.of(FOUNDER) : List.of()));
            assertThat(host.events).containsExactly("restart", removed ? "restart" : "conflict on volume");
        }
    }

    @Test
    void damageOnOneVolumeSaysNothingAboutAnother() {
        Host host = new Host(Mode.REJOIN, withMember("volume"));
        host.visible = new Volume("root");
        host.stop.complete(DAMAGE);
        assertThat(host.events).containsExactly("restart", "apply Empty");
    }

    private static Volume withMember(String name) {
        Volume volume = new Volume(name);
        volume.identity = Optional.of(new Identity(CLUSTER, FOUNDER, true, true));
        volume.files = 1;
        return volume;
    }

    private static final class Volume {
        final String name;
        Optional<Identity> identity = Optional.empty();
        Optional<String> lostMark = Optional.empty();
        int files;

        Volume(String name) {
            this.name = name;
        }
    }

    /** Records what the life cycle does. The test completes the latest application or run. */
    @SuppressWarnings("NullAway") // No test here bootstraps, so the lookup is null; BirthTest covers that state.
    private static final class Host implements MemberDirectory, Admission, MemberRunner {
        final List<String> events = new ArrayList<>();
        final LifeCycle lifeCycle;
        final CompletableFuture<Stop> end;
        Volume visible;
        Applicant.Directory files;
        CompletableFuture<Decision> decision;
        CompletableFuture<Stop> stop;

        Host(Mode mode, Volume volume) {
            visible = volume;
            lifeCycle = new LifeCycle(mode, this, null, this, this, Runnable::run);
            end = lifeCycle.start().toCompletableFuture();
        }

        @Override
        public Inspection inspect() {
            String fingerprint = visible.name + visible.identity + visible.lostMark + visible.files;
            return new Inspection(
                    Path.of("data"),
                    visible.name,
                    fingerprint,
                    visible.identity,
                    visible.files > 0,
                    Optional.empty(),
                    visible.lostMark);
        }

        @Override
        public void requireMatchingSettings() {}

        @Override
        public void requireReplaceable() {}

        @Override
        public void record(long clusterId, MemberId id) {
            if (visible.identity.filter(known -> known.memberId().equals(id)).isEmpty()) {
                events.add("record " + id.value());
                visible.identity = Optional.of(new Identity(CLUSTER, id, false, false));
            }
        }

        @Override
        public void setDataAside() {
            events.add("set aside");
            visible.identity = Optional.empty();
            visible.files = 0;
        }

        @Override
        public void markLost(String reason) {
            visible.lostMark = Optional.of(reason);
        }

        @Override
        public void clearLostMark() {
            visible.lostMark = Optional.empty();
        }

        @Override
        public void markConflict(String reason) {
            events.add("conflict on " + visible.name);
        }

        @Override
        public Application application(boolean hasRun) {
            return new Application(
                    "n1",
                    List.of("http://n1"),
                    Optional.of(new Founders(CLUSTER, FOUNDER, MEMBERS)),
                    List.of(),
                    true,
                    false,
                    false,
                    Optional.empty(),
                    new LocalData.Empty());
        }

        @Override
        public CompletionStage<Decision> apply(
                Application application, Applicant.Directory directory, ClusterEvidence evidence) {
            events.add("apply " + application.data().getClass().getSimpleName());
            files = directory;
            decision = new CompletableFuture<>();
            return decision;
        }

        @Override
        public void prepare() {}

        @Override
        public CompletionStage<Stop> run(Bootstrap bootstrap) {
            events.add(
                    bootstrap instanceof Bootstrap.Restart
                            ? "restart"
                            : "run " + bootstrap.getClass().getSimpleName());
            stop = new CompletableFuture<>();
            return stop;
        }
    }
}
