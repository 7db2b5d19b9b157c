package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import java.util.List;

/** A lease as a checkpoint needs it. Any thread. */
public interface AttachedLease {
    /** Never 0. */
    long id();

    /** All keys that stay attached during the call, and maybe some that come or go. */
    List<ByteString> keys();
}
