package io.kvorum.benchmarks.load;

import java.nio.file.Path;

/** The PEM files for mutual TLS. The key is in PKCS #8 format. */
public record TlsFiles(Path caBundle, Path certificate, Path key) {}
