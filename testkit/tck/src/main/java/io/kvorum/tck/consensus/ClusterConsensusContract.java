package io.kvorum.tck.consensus;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;

/** The tests of {@link FixedMembershipContract}, and those of adding, promoting, removing and moving members. */
public abstract class ClusterConsensusContract extends ClusterMembershipContract {
    @Override
    protected abstract ConsensusFactory factory();

    @Override
    protected abstract Config config(ConsensusFactory factory);
}
