package io.kvorum.benchmarks.report;

import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.storage.StorageBackendContract;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The plug-in of the project on which {@link PluginReportTest} reports. */
public final class SamplePlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "sample";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<StorageFactory> storageFactories() {
        return List.of(new Storage());
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return List.of(new TunedRaft());
    }

    abstract static class Contract extends StorageBackendContract {}

    abstract static class AlteredContract extends StorageBackendContract {
        @SuppressWarnings("MissingOverride") // The kit's method is package-private.
        void required_sto9_anInputOutputFailureMakesTheInstanceUnusable() {}
    }

    private static final class Storage implements StorageFactory {
        @Override
        public String name() {
            return "mine";
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            throw new UnsupportedOperationException("its test results are recorded");
        }
    }

    /** Raft with an optional shortcut that is correct only on a single member. */
    private static final class TunedRaft implements ConsensusFactory {
        private static final ConfigKey<Boolean> LOCAL_READS =
                ConfigKey.bool("local-reads", false, "Reads do not wait for a quorum.");

        private final ConsensusFactory raft =
                new RaftPlugin().consensusFactories().get(0);

        @Override
        public String name() {
            return "tuned";
        }

        @Override
        public Set<Part> uses() {
            return raft.uses();
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return Stream.concat(raft.configKeys().stream(), Stream.of(LOCAL_READS))
                    .toList();
        }

        @Override
        public Consensus create(Config config, ConsensusContext context) {
            return new ConsensusDecorator(raft.create(config, context)) {
                @Override
                public CompletionStage<Long> readIndex() {
                    return config.get(LOCAL_READS)
                            ? CompletableFuture.completedFuture(status().commitIndex())
                            : super.readIndex();
                }
            };
        }
    }
}
