package io.kvorum.tck.consensus;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;

/**
 * What every consensus algorithm does with several members (CON-1, CON-3 to CON-5, CON-8, CON-9, CON-11, CON-12, snapshots).
 * Extend it, name your factory, and run it beside {@link ConsensusContract}. An algorithm that {@linkplain
 * ConsensusFactory#supportsMembershipChanges supports membership changes} extends {@link ClusterConsensusContract} instead.
 *
 * <p>The algorithm runs in a {@link io.kvorum.tck.sim.Simulation} on simulated logs and a simulated network: it must take
 * time, threads and chance from its runtime only. An instance serves one test.
 */
public abstract class FixedMembershipContract extends ClusterReplicationContract {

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
