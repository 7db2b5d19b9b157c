package io.kvorum.state.auth;

import com.google.protobuf.ByteString;
import io.kvorum.state.access.Caller;

/**
 * Hears whom the log has given a token, and whose count no more. They are in no rows: after a restart those of the log's end are
 * there again, and no others (R215). Apply lane.
 */
public interface IssuedTokens {
    /** For a program that lets nobody in. */
    IssuedTokens NONE = new IssuedTokens() {
        @Override
        public void add(ByteString tokenDigest, Caller user) {}

        @Override
        public void forget(String user) {}

        @Override
        public void forgetAll() {}
    };

    /** A user has got a token. */
    void add(ByteString tokenDigest, Caller user);

    /** The tokens of a user count no more. */
    void forget(String user);

    /** No token counts any more. */
    void forgetAll();
}
