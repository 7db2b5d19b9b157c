package io.kvorum.spi.auth;

/** Turns a credential into a user and roles. */
public interface Authenticator {}
