package io.kvorum.journal;

import io.kvorum.journal.store.Journal;
import io.kvorum.journal.store.JournalOpener;
import io.kvorum.journal.store.JournalUnavailableException;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ExternalIdentity;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Creates members that keep their log in one kind of journal. */
public final class JournalFactory implements ConsensusFactory {
    private final String name;
    private final List<ConfigKey<?>> keys;
    private final Function<Config, JournalOpener> openers;

    /**
     * Creates a factory for a kind of journal.
     *
     * @param name the name by which users select this consensus
     * @param journalKeys the settings that locate the journal
     * @param openers creates an opener from those settings; throws {@link io.kvorum.spi.ComponentException} if they conflict
     */
    public JournalFactory(String name, List<ConfigKey<?>> journalKeys, Function<Config, JournalOpener> openers) {
        this.name = name;
        this.openers = openers;
        List<ConfigKey<?>> all = new ArrayList<>(journalKeys);
        all.addAll(JournalSettings.KEYS);
        this.keys = List.copyOf(all);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return keys;
    }

    /** Followers forward proposals to the leader, and the leader announces new entries. */
    @Override
    public Set<Part> uses() {
        return EnumSet.of(Part.PEERS);
    }

    /** A member that has lost its data reloads it from the journal. */
    @Override
    public boolean allowsSecondLife() {
        return true;
    }

    @Override
    public Optional<ExternalIdentity> identify(Config config, List<String> peerUrls, boolean mayFound) {
        try (Journal journal = openers.apply(config).open()) {
            return journal.supportsReplicas()
                    ? Optional.of(new IdentityLookup(journal, new SecureRandom()).identify(peerUrls, mayFound))
                    : Optional.empty();
        } catch (JournalUnavailableException | IllegalArgumentException failure) {
            throw new ComponentException("cannot read the members from the journal: " + failure.getMessage(), failure);
        }
    }

    @Override
    public Consensus create(Config config, ConsensusContext context) {
        return new JournalConsensus(
                JournalSettings.of(config),
                openers.apply(config),
                JournalCaller.BLOCKING,
                new PositionFile(context::volume, context::directory),
                context);
    }
}
