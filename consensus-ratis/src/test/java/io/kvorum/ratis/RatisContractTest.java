package io.kvorum.ratis;

import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.RealTimeConsensusContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class RatisContractTest extends RealTimeConsensusContract {
    @Override
    protected ConsensusFactory factory() {
        return new RatisFactory();
    }

    /** A Ratis leader steps down after a JVM pause of two election timeouts, even if it is the only voter. */
    @Override
    protected Config config(ConsensusFactory factory) {
        return Config.builder(factory.configKeys())
                .set(DriverSettings.ELECTION, 50_000L)
                .build();
    }

    @Override
    protected boolean durable(ConsensusFactory factory) {
        return true;
    }
}
