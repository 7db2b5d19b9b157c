package io.kvorum.spi.service;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.OptionalComponentFactory;

/**
 * Creates services of one kind, after the member has opened its data and before it serves clients.
 * Experimental until a third-party service uses it.
 *
 * @since 1.14
 */
@Experimental
public interface ServiceFactory extends OptionalComponentFactory<Service, ServiceContext> {}
