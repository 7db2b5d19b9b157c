package io.kvorum.spi.interceptor;

/** Wraps the calls of clients. */
public interface Interceptor {}
