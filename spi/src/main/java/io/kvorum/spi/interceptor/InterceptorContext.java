package io.kvorum.spi.interceptor;

/** What the server provides to an interceptor. */
public interface InterceptorContext {}
