package io.kvorum.examples.paxos;

import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.ConsensusContract;

/** Checks the rules with one member. */
final class PaxosContractTest extends ConsensusContract {
    @Override
    protected ConsensusFactory factory() {
        return new PaxosPlugin.Factory();
    }
}
