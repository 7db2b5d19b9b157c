package io.kvorum.state.etcdfile;

import java.nio.ByteBuffer;

/** The bytes of a file that is read. Any thread; failures are thrown as {@link java.io.UncheckedIOException}. */
public interface ImageBytes {
    long size();

    /** Fills {@code target} from {@code position} on as far as there are bytes; gives their number. */
    int read(long position, ByteBuffer target);
}
