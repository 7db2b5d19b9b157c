package io.kvorum.tck.consensus;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;

/** The tests of {@link FixedMembershipContract}, and those of adding, promoting, removing and moving members. */
public abstract class ClusterConsensusContract extends ClusterMembershipContract {

    /** The part under test. */
    protected abstract ConsensusFactory factory();

    /** Its settings: such that a log of some hundred entries behind what is durable is released. */
    protected abstract Config config(ConsensusFactory factory);

    @Override
    void begin(long worldSeed) {
        ConsensusFactory factory = factory();
        createCluster(worldSeed, factory, config(factory));
    }
}
