package io.kvorum.spi.interceptor;

import io.kvorum.spi.OptionalComponentFactory;

/** Creates interceptors of one kind. */
public interface InterceptorFactory extends OptionalComponentFactory<Interceptor, InterceptorContext> {}
