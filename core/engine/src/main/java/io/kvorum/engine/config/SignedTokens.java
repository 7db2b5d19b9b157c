package io.kvorum.engine.config;

import java.util.Optional;

/** Makes and reads tokens that prove by a signature whose they are (R216). Any thread; no method throws. */
public interface SignedTokens {
    /**
     * What a token says.
     *
     * @param authRevision of the users when it was made
     * @param beginMilliseconds from when on it counts, by the wall clock; {@link Long#MIN_VALUE} if it always did
     * @param endMilliseconds when it ends; {@link Long#MAX_VALUE} if it never does
     */
    record Claims(String user, long authRevision, long beginMilliseconds, long endMilliseconds) {
        /** Whether it counts at a time of the wall clock. */
        public boolean holdsAt(long milliseconds) {
            return beginMilliseconds <= milliseconds && milliseconds < endMilliseconds;
        }
    }

    /** A new token; empty if this member can only read them (C30). */
    Optional<String> sign(String user, long authRevision);

    /** What the token says; empty if the signature is not of this cluster, or the text no token. The time is not looked at. */
    Optional<Claims> read(String token);
}
