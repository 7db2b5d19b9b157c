package io.kvorum.tls;

/**
 * A certificate and its key.
 *
 * @param certificate in PEM form, its own first, then those of the authorities in between
 * @param key in PEM form, not encrypted
 */
public record KeyPairFiles(NamedFile certificate, NamedFile key) {}
