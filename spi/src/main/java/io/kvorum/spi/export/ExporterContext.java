package io.kvorum.spi.export;

/** What the server provides to an exporter. */
public interface ExporterContext {}
