package io.kvorum.benchmarks.report;

import com.google.common.base.Throwables;
import io.kvorum.benchmarks.report.model.Configuration;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.ClusterConsensusContract;
import io.kvorum.tck.consensus.FixedMembershipContract;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** The cluster contract for a project's consensus, which the report runs whether or not the project has such a test. */
final class ClusterContract {
    /** JUnit creates the instances, on the calling thread. */
    private static final ThreadLocal<SimulatedConsensus> CURRENT = new ThreadLocal<>();

    static final class Fixed extends FixedMembershipContract {
        private final SimulatedConsensus consensus = CURRENT.get();

        @Override
        protected ConsensusFactory factory() {
            return consensus.factory();
        }

        @Override
        protected Config config(ConsensusFactory factory) {
            return configOf(consensus);
        }
    }

    static final class Changing extends ClusterConsensusContract {
        private final SimulatedConsensus consensus = CURRENT.get();

        @Override
        protected ConsensusFactory factory() {
            return consensus.factory();
        }

        @Override
        protected Config config(ConsensusFactory factory) {
            return configOf(consensus);
        }
    }

    private ClusterContract() {}

    static List<TestResult> run(SimulatedConsensus consensus) {
        Class<?> contract = consensus.factory().supportsMembershipChanges() ? Changing.class : Fixed.class;
        CURRENT.set(consensus);
        try {
            return EngineTestKit.engine("junit-jupiter")
                    .selectors(DiscoverySelectors.selectClass(contract))
                    .execute()
                    .testEvents()
                    .finished()
                    .map(ClusterContract::result)
                    .toList();
        } finally {
            CURRENT.remove();
        }
    }

    private static TestResult result(Event event) {
        TestExecutionResult result = event.getRequiredPayload(TestExecutionResult.class);
        TestResult.Status status = switch (result.getStatus()) {
            case SUCCESSFUL -> TestResult.Status.PASSED;
            case ABORTED -> TestResult.Status.SKIPPED;
            case FAILED -> TestResult.Status.FAILED;
        };
        String method = event.getTestDescriptor().getDisplayName().replace("()", "");
        String message = result.getThrowable().map(Throwable::getMessage).orElse("");
        String trace =
                result.getThrowable().map(Throwables::getStackTraceAsString).orElse("");
        return new TestResult("ClusterContract", method, "", status, message, trace);
    }

    /** The contract has three members, which settings for a larger cluster, such as its quorums, do not fit. */
    private static Config configOf(SimulatedConsensus consensus) {
        ConsensusFactory factory = consensus.factory();
        Map<String, String> flags = consensus.members() == Configuration.CLUSTER_MEMBERS
                ? consensus.configuration().settings()
                : Map.of();
        Map<String, String> settings = SimulatedConsensus.settings(factory, flags, SimulatedConsensus.SHORT_LOG);
        Config.Builder config = Config.builder(factory.configKeys());
        factory.configKeys().stream()
                .filter(key -> settings.containsKey(key.name()))
                .forEach(key -> config.parse(key, settings.get(key.name())));
        return config.build();
    }
}
