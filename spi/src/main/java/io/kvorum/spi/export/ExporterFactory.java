package io.kvorum.spi.export;

import io.kvorum.spi.OptionalComponentFactory;

/** Creates exporters of one kind. */
public interface ExporterFactory extends OptionalComponentFactory<Exporter, ExporterContext> {}
