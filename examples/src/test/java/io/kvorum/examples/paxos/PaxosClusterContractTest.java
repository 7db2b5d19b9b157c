package io.kvorum.examples.paxos;

import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.FixedMembershipContract;

/** Checks the rules with three members, and with a log so short that they need snapshots. */
final class PaxosClusterContractTest extends FixedMembershipContract {
    @Override
    protected ConsensusFactory factory() {
        return new PaxosPlugin.Factory();
    }

    @Override
    protected Config config(ConsensusFactory factory) {
        return Config.builder(factory.configKeys())
                .parse(DriverSettings.SNAPSHOT_COUNT, "50")
                .parse(DriverSettings.CATCH_UP, "10")
                .build();
    }
}
