package io.kvorum.examples.journal;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.List;
import java.util.Set;

/** Offers the consensus {@code own-log}, which keeps its log itself. */
public final class JournalPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "own-log";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return List.of(new Factory());
    }

    /** Makes it, for a cluster of one. */
    static final class Factory implements ConsensusFactory {
        @Override
        public String name() {
            return "own-log";
        }

        /** Nothing: the server's log is for algorithms that have none. */
        @Override
        public Set<Part> uses() {
            return Set.of();
        }

        @Override
        public Consensus create(Config config, ConsensusContext context) {
            if (context.bootstrap() instanceof Bootstrap.Join
                    || context.bootstrap() instanceof Bootstrap.New founding
                            && founding.membership().members().size() > 1) {
                throw new ComponentException("consensus own-log is for one member");
            }
            return new JournalConsensus(context);
        }
    }
}
