package io.kvorum.ratis;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Creates the consensus {@code ratis}. */
final class RatisFactory implements ConsensusFactory {
    @Override
    public String name() {
        return "ratis";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return RatisSettings.KEYS;
    }

    /** Only the peer transport is needed: Ratis has its own log. */
    @Override
    public Set<Part> uses() {
        return EnumSet.of(Part.PEERS);
    }

    @Override
    public Consensus create(Config config, ConsensusContext context) {
        return new RatisConsensus(RatisSettings.of(config), context, context::volume);
    }
}
