package io.kvorum.tck.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.tck.Slices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The promises of {@link ConsensusContract} on real threads, with a real clock, for an algorithm with threads or files of
 * its own. Extend it, name your factory, and run it.
 *
 * <p>At a crash the algorithm finds, in its next life, its own directory as a killed process would have left it; a log that
 * it was lent ({@code uses()}) also loses what was not synced. What a loss of power does to files of the algorithm's own,
 * nobody shows here.
 */
public abstract class RealTimeConsensusContract extends SingleVoterContract {
    private static final int PROPOSERS = 4;
    private static final int COMMANDS_EACH = 250;

    @RegisterExtension
    final TimeLimit limit = timeLimit();

    @TempDir
    Path directory;

    private final List<ThreadedMember> members = new ArrayList<>();

    /** Whatever a test waits for has a limit of its own; this one is for calls of the algorithm that do not return. */
    TimeLimit timeLimit() {
        return new TimeLimit(180, 90, "A call to the algorithm did not return.");
    }

    @Override
    final SingleMember newMember(ConsensusFactory factory, Config config, int world) {
        ThreadedMember member = new ThreadedMember(directory.resolve("member-" + members.size()), factory, config);
        members.add(member);
        return member;
    }

    @AfterEach
    void giveThreadsBack() {
        members.forEach(ThreadedMember::close);
    }

    @Test
    void required_con9_proposalsOfManyThreadsAreEachAppliedOnce() throws InterruptedException {
        member().startNew();
        List<Thread> proposers = new ArrayList<>();
        List<Bytes> commands = new ArrayList<>();
        for (int proposer = 0; proposer < PROPOSERS; proposer++) {
            List<Bytes> own = new ArrayList<>();
            for (int i = 0; i < COMMANDS_EACH; i++) {
                own.add(Slices.utf8("proposer " + proposer + ", command " + i));
            }
            commands.addAll(own);
            proposers.add(new Thread(() -> own.forEach(command -> member().propose(command, ProposalKind.CLIENT))));
        }
        proposers.forEach(Thread::start);
        for (Thread proposer : proposers) {
            proposer.join();
        }
        commands.forEach(member()::awaitApplied);
        assertThat(member().machine().commands()).containsExactlyInAnyOrderElementsOf(commands);
    }
}
