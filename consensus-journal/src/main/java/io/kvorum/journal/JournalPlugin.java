package io.kvorum.journal;

import io.kvorum.journal.postgres.PostgresSettings;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.util.List;

/** Provides consensus {@code journal}, which stores the log in PostgreSQL. */
public final class JournalPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "consensus-journal";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return List.of(new JournalFactory("journal", PostgresSettings.KEYS, PostgresSettings::opener));
    }
}
