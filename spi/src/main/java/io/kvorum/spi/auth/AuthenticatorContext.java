package io.kvorum.spi.auth;

/** What the server provides to an authenticator. */
public interface AuthenticatorContext {}
