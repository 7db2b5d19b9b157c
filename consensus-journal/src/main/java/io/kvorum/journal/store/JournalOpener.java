package io.kvorum.journal.store;

/** Opens connections to a journal. */
@FunctionalInterface
public interface JournalOpener {
    /** Opens a connection, for use by one thread at a time. May wait for a database that is starting. */
    Journal open();
}
