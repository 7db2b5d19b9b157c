package io.kvorum.spi.auth;

import io.kvorum.spi.runtime.NodeRuntime;

/** What the server provides to an authenticator. */
public interface AuthenticatorContext {
    /** The member's clock, lanes and metrics. */
    NodeRuntime runtime();
}
