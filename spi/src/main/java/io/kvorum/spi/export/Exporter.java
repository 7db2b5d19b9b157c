package io.kvorum.spi.export;

/** Receives committed entries in order. */
public interface Exporter {}
