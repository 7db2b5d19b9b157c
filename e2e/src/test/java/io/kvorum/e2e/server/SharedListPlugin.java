package io.kvorum.e2e.server;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.List;
import java.util.Set;

/**
 * Offers a consensus with connections of its own: the members are in one process and look at one list. All members of a
 * cluster get the same plug-in object.
 */
final class SharedListPlugin implements KvorumPlugin {
    private final SharedList list = new SharedList();

    @Override
    public String name() {
        return "shared-list";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return List.of(new ConsensusFactory() {
            @Override
            public String name() {
                return "shared-list";
            }

            @Override
            public Set<Part> uses() {
                return Set.of();
            }

            @Override
            public boolean allowsOtherMembers() {
                return true;
            }

            @Override
            public Consensus create(Config config, ConsensusContext context) {
                list.found(((Bootstrap.New) context.bootstrap()).membership());
                return new SharedListConsensus(list, context);
            }
        });
    }
}
