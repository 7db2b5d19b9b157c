package io.kvorum.benchmarks.report;

import io.kvorum.benchmarks.report.model.Configuration;
import io.kvorum.benchmarks.report.model.Section.Gap;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.simulation.fuzz.ProtocolFuzzer;
import io.kvorum.simulation.node.Parts;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A candidate that selects a consensus of the project which allows other members. The report simulates its cluster in this JVM. */
record SimulatedConsensus(ServerCommand candidate, ConsensusFactory factory, Configuration configuration) {
    /** Makes a short run release its log and send snapshots. */
    static final Map<String, String> SHORT_LOG = Map.of("snapshot-count", "60", "snapshot-catchup-entries", "10");

    static boolean appliesTo(Project.Component component) {
        return component.factory() instanceof ConsensusFactory factory && factory.allowsOtherMembers();
    }

    /** Adds a gap for each one that cannot be simulated, and returns the others. */
    static List<SimulatedConsensus> of(Project project, Subject subject, List<Gap> gaps) {
        List<SimulatedConsensus> found = new ArrayList<>();
        for (ServerCommand candidate : subject.candidates()) {
            Configuration configuration = subject.configuration(candidate);
            for (Project.Component component : project.components()) {
                if (appliesTo(component) && component.isSelectedBy(configuration)) {
                    ConsensusFactory factory = (ConsensusFactory) component.factory();
                    if (!factory.uses().contains(ConsensusFactory.Part.PEERS)) {
                        gaps.add(new Gap("No cluster was simulated: " + factory.name()
                                + " does not send its messages through the peer transport."));
                    } else if (SimulatedConsensus.class.getResource("/io/kvorum/simulation/ClusterRun.class") == null) {
                        gaps.add(
                                new Gap(
                                        "No cluster was simulated: copy the profile 'compare' from a newly generated project into pom.xml."));
                    } else {
                        found.add(new SimulatedConsensus(candidate, factory, configuration));
                    }
                }
            }
        }
        return found;
    }

    int members() {
        return Math.max(candidate.members(), Configuration.CLUSTER_MEMBERS);
    }

    /** The values that the server would pass to a factory, by the name of the key, with these overrides. */
    static Map<String, String> settings(
            ConsensusFactory factory, Map<String, String> flags, Map<String, String> overrides) {
        Map<String, String> settings = new TreeMap<>();
        for (ConfigKey<?> key : factory.configKeys()) {
            String flag = key.plainName() ? key.name() : "consensus-" + factory.name() + "-" + key.name();
            settings.compute(key.name(), (name, none) -> overrides.getOrDefault(name, flags.get(flag)));
        }
        return settings;
    }

    /** Settings such as quorum sizes may be safe for only one number of members. */
    Optional<ProtocolFuzzer> fuzzer() {
        Map<String, String> settings = settings(factory, configuration.settings(), Map.of());
        return ProtocolFuzzer.of(factory, settings)
                .map(fuzzer -> hasOwnSettings(settings) || members() != Configuration.CLUSTER_MEMBERS
                        ? fuzzer.withMembers(members())
                        : fuzzer);
    }

    private boolean hasOwnSettings(Map<String, String> settings) {
        Config given = Parts.consensusConfig(factory, settings);
        Config defaults = Config.defaults(factory.configKeys());
        return factory.configKeys().stream()
                .anyMatch(key -> !DriverSettings.keysWith().contains(key)
                        && !given.get(key).equals(defaults.get(key)));
    }

    Parts parts(Map<String, String> overrides) {
        return Parts.of(factory, settings(factory, configuration.settings(), overrides));
    }
}
