package io.kvorum.raft;

import io.kvorum.raft.driver.RaftConsensus;
import io.kvorum.raft.driver.RaftSettings;
import io.kvorum.raft.driver.codec.MessageCodec;
import io.kvorum.raft.driver.log.RecordedEntries;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.EntryReader;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Makes Raft members. */
public final class RaftFactory implements ConsensusFactory {
    @Override
    public String name() {
        return "raft";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return RaftSettings.KEYS;
    }

    @Override
    public Set<Part> uses() {
        return EnumSet.of(Part.WAL, Part.PEERS);
    }

    @Override
    public boolean supportsAutomaticJoin() {
        return true;
    }

    @Override
    public Consensus create(Config config, ConsensusContext context) {
        return new RaftConsensus(RaftSettings.of(config), context);
    }

    @Override
    public Optional<String> describeMessage(String channel, Bytes message) {
        return Optional.of(MessageCodec.decode(message).toString());
    }

    @Override
    public Optional<EntryReader> entryReader(long after, Consumer<CommittedEntry> entries) {
        return Optional.of(new RecordedEntries(after, entries));
    }
}
