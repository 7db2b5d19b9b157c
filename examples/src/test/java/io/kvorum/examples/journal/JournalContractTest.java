package io.kvorum.examples.journal;

import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.RealTimeConsensusContract;

/** An algorithm with a thread and a log of its own keeps the rules that every algorithm keeps. */
class JournalContractTest extends RealTimeConsensusContract {
    @Override
    protected ConsensusFactory factory() {
        return new JournalPlugin.Factory();
    }

    @Override
    protected boolean durable(ConsensusFactory factory) {
        return true;
    }
}
