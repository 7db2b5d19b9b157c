package io.kvorum.spi.export;

import io.kvorum.spi.OptionalComponentFactory;

/**
 * Creates exporters of one kind. Every member creates its exporters at startup, so {@code create} validates the settings and leaves
 * connecting to {@link Exporter#start} (EXP-6). The acknowledged position is stored under the factory's name.
 */
public interface ExporterFactory extends OptionalComponentFactory<Exporter, ExporterContext> {}
