package io.kvorum.spi.wal;

import io.kvorum.spi.Experimental;

/** A log that is chosen and configured but not open yet: only who appends can say what replay means. */
public interface WalOpener {
    /**
     * Opens the log, or makes it, and hands every surviving record to {@code replay} in order before it returns.
     *
     * <p>Thread: any one; the writer is whoever appends first (WAL-1), which is often another. Blocks. At most one instance is
     * open at a time: a second one is refused, of another process too. After its {@code close} the log may be opened again.
     * Opening may need free space (10 MiB for the default log); without it, the member does not start.
     *
     * @throws WalCorruptionException if something that had been synced is damaged or missing (WAL-5); names file and
     *     position
     * @throws io.kvorum.spi.ComponentException if the log cannot be opened here
     */
    WriteAheadLog open(RecordVisitor replay);

    /**
     * Hands over the records that {@link #open} would, for a program that looks at the log of a member that does not run. Nothing on
     * disk changes, and the log is not open afterwards.
     *
     * <p>Thread and failures are those of {@code open}.
     *
     * @return false if the log has no way to do that, and nothing was handed over; the program opens a copy of the directory then
     */
    @Experimental
    default boolean view(RecordVisitor records) {
        return false;
    }

    /**
     * The same for a log that {@link #open} refuses: hands over each record that can still be read, in order; where some are missing, their
     * numbers are. By default those before the first damage.
     *
     * @throws io.kvorum.spi.ComponentException if this is no log of this kind, or one of a later release
     */
    @Experimental
    default boolean rescue(RecordVisitor records) {
        try {
            return view(records);
        } catch (WalCorruptionException damaged) {
            return true; // What was before the damage has been handed over.
        }
    }
}
