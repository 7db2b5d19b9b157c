package io.kvorum.memory;

import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.RealTimeConsensusContract;

class SingleConsensusRealTimeContractTest extends RealTimeConsensusContract {
    @Override
    protected ConsensusFactory factory() {
        return new SingleConsensusFactory();
    }
}
