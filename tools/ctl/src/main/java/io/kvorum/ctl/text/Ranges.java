package io.kvorum.ctl.text;

import com.google.protobuf.ByteString;
import io.kvorum.client.keys.KeyPrefix;

/** Ranges of keys: from a first key up to the key before an end. */
public final class Ranges {
    /** The end of a range that goes on to the last key. */
    public static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    private Ranges() {}

    /** The end of all keys that begin like this one. */
    public static ByteString prefixEnd(ByteString prefix) {
        return new KeyPrefix(prefix).end();
    }
}
