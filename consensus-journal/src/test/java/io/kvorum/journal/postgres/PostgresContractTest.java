package io.kvorum.journal.postgres;

import io.kvorum.journal.JournalFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.consensus.RealTimeConsensusContract;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** A member on a real database keeps the rules that every algorithm keeps. */
@Tag("slow")
final class PostgresContractTest extends RealTimeConsensusContract {
    private static RealPostgres postgres;

    private final String prefix = RealPostgres.newPrefix();

    @BeforeAll
    static void startDatabase() throws IOException {
        postgres = RealPostgres.start();
    }

    @AfterAll
    static void endDatabase() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    protected ConsensusFactory factory() {
        return new JournalFactory("journal", PostgresSettings.KEYS, PostgresSettings::opener);
    }

    @Override
    protected Config config(ConsensusFactory factory) {
        return postgres.config((JournalFactory) factory, prefix);
    }

    @Override
    protected boolean durable(ConsensusFactory factory) {
        return true;
    }
}
