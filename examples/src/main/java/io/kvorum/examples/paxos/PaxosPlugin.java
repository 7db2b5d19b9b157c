package io.kvorum.examples.paxos;

import io.kvorum.replication.codec.RecordCodec;
import io.kvorum.replication.driver.DriverSettings;
import io.kvorum.replication.driver.ProtocolDriver;
import io.kvorum.replication.protocol.Replica;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Provides the consensus {@code paxos}: Multi-Paxos with flexible quorums and fixed members. */
public final class PaxosPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "paxos";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return List.of(new Factory());
    }

    static class Factory implements ConsensusFactory {
        private static final RecordCodec CODEC = new RecordCodec(PaxosMessage.class);

        @Override
        public String name() {
            return "paxos";
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return DriverSettings.keysWith(Quorums.PHASE_1, Quorums.PHASE_2);
        }

        @Override
        public Set<Part> uses() {
            return Set.of(Part.WAL, Part.PEERS);
        }

        @Override
        public boolean supportsMembershipChanges() {
            return false;
        }

        @Override
        public Optional<String> describeMessage(String channel, Bytes message) {
            return Optional.of(CODEC.parse(message).toString());
        }

        @Override
        public Consensus create(Config config, ConsensusContext context) {
            return new ProtocolDriver(
                    name(), config, context, CODEC, start -> new PaxosProtocol(new Replica(start), config));
        }
    }
}
