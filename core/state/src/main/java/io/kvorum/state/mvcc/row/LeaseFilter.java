package io.kvorum.state.mvcc.row;

import com.google.protobuf.ByteString;

/** Lets a read without values skip the rows of keys that have no lease, which is all that the key index lacks. Any thread. */
@FunctionalInterface
public interface LeaseFilter {
    /** Returns false only if the key certainly had no lease at this revision. */
    boolean mayHaveLease(ByteString key, long revision);
}
