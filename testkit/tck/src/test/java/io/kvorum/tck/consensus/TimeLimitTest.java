package io.kvorum.tck.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** An algorithm that cannot run in simulation fails there with a reason, in place of hanging. */
class TimeLimitTest {
    private static final String ADVICE = "Advice.";

    /** It waits for a lane, which in simulation runs in the very thread that waits. */
    static class Waits extends Hangs {
        @Override
        TimeLimit timeLimit() {
            return new TimeLimit(300, 1, ADVICE, () -> hanging);
        }

        @Override
        void hang(CompletableFuture<Void> done) {
            hanging = true;
            done.join();
        }
    }

    static class Spins extends Hangs {
        @Override
        TimeLimit timeLimit() {
            return new TimeLimit(1, 300, ADVICE, () -> hanging);
        }

        @Override
        void hang(CompletableFuture<Void> done) {
            hanging = true;
            while (!done.isDone() && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        }
    }

    abstract static class Hangs extends ConsensusContract {
        /** The limits count from here on, because a slow machine may need more than a second to get this far. */
        volatile boolean hanging;

        abstract void hang(CompletableFuture<Void> done);

        @Override
        protected ConsensusFactory factory() {
            return new ConsensusFactory() {
                @Override
                public String name() {
                    return "hangs";
                }

                @Override
                public Set<Part> uses() {
                    return Set.of();
                }

                @Override
                public Consensus create(Config config, ConsensusContext context) {
                    CompletableFuture<Void> done = new CompletableFuture<>();
                    context.runtime().lane("own", 1).offer(() -> done.complete(null));
                    hang(done);
                    throw new IllegalStateException("it was not to get here");
                }
            };
        }
    }

    @Test
    void aTestThatWaitsForAnotherThreadFailsAndSaysWhereItStands() {
        assertFailure(Waits.class, "The test was blocked for 1 s waiting for another thread. Advice.");
    }

    @Test
    void aTestThatNeverEndsFailsAndSaysWhereItStands() {
        assertFailure(Spins.class, "The test did not finish within 1 s. Advice.");
    }

    private static void assertFailure(Class<?> contract, String message) {
        Throwable failure = EngineTestKit.engine("junit-jupiter")
                .selectors(selectMethod(contract, "required_con2_theBootstrapMembershipIsAnEntry"))
                .execute()
                .testEvents()
                .failed()
                .stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .findFirst()
                .orElseThrow();
        assertThat(failure).hasMessage(message);
        assertThat(failure.getCause().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("hang"));
    }
}
