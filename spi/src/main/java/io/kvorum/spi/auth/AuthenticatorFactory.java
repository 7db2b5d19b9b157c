package io.kvorum.spi.auth;

import io.kvorum.spi.OptionalComponentFactory;

/** Creates authenticators of one kind. */
public interface AuthenticatorFactory extends OptionalComponentFactory<Authenticator, AuthenticatorContext> {}
