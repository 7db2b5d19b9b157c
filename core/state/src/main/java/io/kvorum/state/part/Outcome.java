package io.kvorum.state.part;

import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.Bytes;
import io.kvorum.state.mvcc.row.RowMeter;

/**
 * What came of a request that stood in the log. All members come to the same one, but for who they are.
 *
 * @param <A> the answer
 */
public sealed interface Outcome<A> {
    /** It was carried out. */
    record Answered<A>(A answer) implements Outcome<A> {}

    /** Nothing was changed. */
    record Refused<A>(KvorumException reason) implements Outcome<A> {}

    /** It was carried out, and the answer shows rows: they are read only where a caller waits. */
    non-sealed interface Unread<A> extends Outcome<A> {
        /**
         * The answer, or null if it takes more than a few cached rows. Before the next request is executed; once.
         *
         * @throws KvorumException if it is too long to be sent; the request has taken effect all the same
         */
        A fromCache();

        /** Keeps what the answer shows until it has been read. Before the next request is executed. */
        Held<A> hold();

        /** What is needed besides the request to give the answer again; the same on all members. */
        Bytes notes();
    }

    /** An answer that can be read later. Must be closed. */
    interface Held<A> extends AutoCloseable {
        /**
         * Reads it. Any thread, once the request has been published; may block for the disk, and be repeated.
         *
         * @throws KvorumException if it is too long to be sent, or TIMEOUT if a snapshot took the rows away; the request has
         *     taken effect all the same
         */
        A read(RowMeter meter);

        @Override
        void close();
    }
}
