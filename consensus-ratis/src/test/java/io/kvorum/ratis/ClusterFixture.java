package io.kvorum.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.tck.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A cluster on real threads and files. Every wait fails if a member has halted. */
abstract class ClusterFixture {
    private static final int TIMEOUT_SECONDS = 90;

    @TempDir
    Path directory;

    private final String network = UUID.randomUUID().toString();
    private final CommonHistory history = new CommonHistory();
    final List<ClusterMember> members = new ArrayList<>();
    RatisSettings settings = new RatisSettings(Duration.ofMillis(50), Duration.ofMillis(1_000), true, 50, 10);

    @AfterEach
    void noRuleWasBroken() {
        members.forEach(ClusterMember::close);
        assertThat(history.violations()).isEmpty();
    }

    ClusterMember newMember(long id) {
        ClusterMember member = new ClusterMember(id, directory.resolve("member-" + id), network, settings, history);
        members.add(member);
        return member;
    }

    void found(int size) {
        List<Member> founders = new ArrayList<>();
        for (long id = 1; id <= size; id++) {
            founders.add(newMember(id).member(false));
        }
        members.forEach(member -> member.start(new Bootstrap.New(new Membership(founders, List.of()))));
    }

    void await(BooleanSupplier condition, String what) {
        Await.until(
                () -> {
                    members.stream()
                            .filter(ClusterMember::alive)
                            .forEach(member -> assertThat(member.halted())
                                    .as("%s, while waiting for %s", member, what)
                                    .isNull());
                    return condition.getAsBoolean();
                },
                TIMEOUT_SECONDS,
                what);
    }

    private Optional<ClusterMember> leader() {
        return members.stream()
                .filter(ClusterMember::alive)
                .filter(ClusterMember::leads)
                .findFirst();
    }

    ClusterMember awaitLeader() {
        await(
                () -> leader().filter(leader -> members.stream()
                                .filter(member -> member.alive()
                                        && leader.machine()
                                                .applied()
                                                .membership()
                                                .find(member.id())
                                                .isPresent())
                                .allMatch(member -> member.machine().leader().equals(Optional.of(leader.id()))))
                        .isPresent(),
                "a leader that all know");
        return leader().orElseGet(this::awaitLeader);
    }

    ClusterMember awaitLeaderOtherThan(ClusterMember old) {
        await(
                () -> members.stream().anyMatch(member -> member != old && member.alive() && member.leads()),
                "another leader than " + old);
        return members.stream()
                .filter(member -> member != old && member.alive() && member.leads())
                .findFirst()
                .orElseGet(() -> awaitLeaderOtherThan(old));
    }

    ClusterMember otherThan(ClusterMember... excluded) {
        return members.stream()
                .filter(member -> member.alive() && !List.of(excluded).contains(member))
                .findFirst()
                .orElseThrow();
    }

    void awaitCommands(int count, ClusterMember... who) {
        for (ClusterMember member : who) {
            await(() -> member.machine().commandCount() >= count, count + " commands at " + member);
            assertThat(member.machine().commandCount()).isEqualTo(count);
        }
    }

    void proposeAll(ClusterMember at, String name, int count) {
        int before = at.machine().commandCount();
        for (int i = 1; i <= count; i++) {
            String command = name + " " + i + " ".repeat(40);
            at.propose(command);
            if (i % 20 == 0 || i == count) {
                int expected = before + i;
                await(
                        () -> at.machine().commandCount() >= expected
                                || !at.failures(command).isEmpty(),
                        expected + " commands");
                assertThat(at.failures(command)).isEmpty();
            }
        }
    }

    void change(ClusterMember at, MembershipChange change, String context) {
        boolean[] asked = new boolean[1];
        await(
                () -> {
                    if (!asked[0]) {
                        asked[0] = true;
                        at.consensus().changeMembership(change, Bytes.utf8(context), failure -> asked[0] = false);
                    }
                    return at.machine().changes().stream()
                            .map(CommittedEntry.MembershipChanged::context)
                            .anyMatch(Bytes.utf8(context)::equals);
                },
                context);
    }

    ClusterMember addLearner() {
        ClusterMember leader = awaitLeader();
        ClusterMember learner = newMember(members.size() + 1);
        change(leader, new MembershipChange.Add(learner.member(true)), "add a learner");
        learner.start(new Bootstrap.Join(leader.machine().applied().membership()));
        await(
                () -> members.stream()
                        .allMatch(member -> configuration(member)
                                .filter(now -> now.knows(learner.id()))
                                .isPresent()),
                "Ratis to know the learner");
        long index = leader.consensus().status().lastIndex();
        await(() -> leader.consensus().status().commitIndex() >= index, "that configuration to commit");
        return learner;
    }

    static Optional<Configuration> configuration(ClusterMember member) {
        return ((RatisConsensus) member.consensus()).configuration();
    }
}
