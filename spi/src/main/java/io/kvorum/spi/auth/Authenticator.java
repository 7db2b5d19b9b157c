package io.kvorum.spi.auth;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Turns a credential into a user and roles. A member tries its authenticators in order and uses the first identity. Credentials of
 * local users never reach an authenticator.
 */
@FunctionalInterface
public interface Authenticator extends AutoCloseable {
    /**
     * Verifies a credential.
     *
     * <p>Called on one lane, and must not block (AUT-4). The member waits up to 5 seconds for the result. It reuses the identity of a
     * token or certificate for up to 10 seconds, so an authenticator needs no cache of results.
     *
     * @return completes on any thread. Empty if the credential is invalid or of an unsupported kind (AUT-2). Fails if the
     *     authenticator cannot decide; unless a later authenticator accepts the credential, the client then receives
     *     {@code UNAVAILABLE}. The member logs the message if the failure is a {@link io.kvorum.spi.ComponentException}
     */
    CompletionStage<Optional<Identity>> authenticate(Credential credential);

    /** Releases threads and connections (AUT-6). May block, and may run concurrently with {@link #authenticate}. */
    @Override
    default void close() {}
}
