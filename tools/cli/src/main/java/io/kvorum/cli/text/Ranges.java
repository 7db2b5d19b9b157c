package io.kvorum.cli.text;

import com.google.protobuf.ByteString;
import io.kvorum.client.keys.KeyPrefix;

/** Helpers for key ranges, whose end is exclusive. */
public final class Ranges {
    /** The range end that means "up to the last key". */
    public static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    private Ranges() {}

    /** The range end for all keys with this prefix. */
    public static ByteString prefixEnd(ByteString prefix) {
        return new KeyPrefix(prefix).end();
    }
}
