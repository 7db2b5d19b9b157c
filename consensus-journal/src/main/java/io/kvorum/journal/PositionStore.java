package io.kvorum.journal;

/** Remembers, across restarts, the last entry that a member has passed to its state machine, whose own state may be older. */
interface PositionStore extends AutoCloseable {
    /**
     * The saved position; {@link Position#START} if there is none.
     *
     * @throws io.kvorum.spi.ComponentException if it cannot be read
     */
    Position load();

    /**
     * Saves a position so that it survives a crash of the process.
     *
     * @param sync whether it must also survive a power failure
     * @throws java.io.UncheckedIOException if it cannot be written
     */
    void save(Position position, boolean sync);

    @Override
    void close();
}
