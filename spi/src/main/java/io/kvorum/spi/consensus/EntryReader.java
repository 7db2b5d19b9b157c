package io.kvorum.spi.consensus;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.wal.RecordVisitor;

/**
 * Reads the records of a log in order and emits the entries that they contain. Created by {@link ConsensusFactory}. Not
 * thread-safe. Experimental until a third-party consensus plug-in uses it.
 */
@Experimental
public interface EntryReader extends RecordVisitor {
    /**
     * Signals the end of the log, and emits the remaining entries, which no record marks as committed. In a
     * single-member cluster they were committed, or would be at the next start; in a larger one, another leader may
     * have overwritten them.
     */
    void end();

    /** The highest index that the records read so far mark as committed. */
    long committed();
}
