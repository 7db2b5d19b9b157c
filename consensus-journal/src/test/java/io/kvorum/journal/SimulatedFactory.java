package io.kvorum.journal;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.sim.SimulatedRuntime;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes members on a simulated database. */
record SimulatedFactory(SimulatedConnections connections) implements ConsensusFactory {
    @Override
    public String name() {
        return "journal";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return JournalSettings.KEYS;
    }

    @Override
    public Set<Part> uses() {
        return Set.of(Part.PEERS);
    }

    @Override
    public Consensus create(Config config, ConsensusContext context) {
        JournalSettings given = JournalSettings.of(config);
        return new JournalConsensus(
                new JournalSettings(
                        given.leaderTimeoutNanos(),
                        given.snapshotBytes(),
                        given.keptEntries(),
                        given.keptBytes(),
                        connections.acceptedLosses()),
                () -> connections.open(context.memberId()),
                connections.callerOf(context.memberId(), (SimulatedRuntime) context.runtime()),
                connections.positionsOf(context.memberId(), context.hasPromised()),
                context);
    }

    /** Settings with which a snapshot is stored after some hundred entries, and these are forgotten. */
    Config earlyRelease() {
        return config(Map.of("snapshot-bytes", "4k", "kept-entries", "10"));
    }

    Config config(Map<String, String> settings) {
        Config.Builder config = Config.builder(configKeys());
        for (ConfigKey<?> key : configKeys()) {
            if (settings.containsKey(key.name())) {
                config.parse(key, settings.get(key.name()));
            }
        }
        return config.build();
    }
}
