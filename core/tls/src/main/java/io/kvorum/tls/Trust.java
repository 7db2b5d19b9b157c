package io.kvorum.tls;

/** Who vouches for the other side. */
public sealed interface Trust {
    /** The authorities of the machine, as the Java installation knows them. */
    record System() implements Trust {}

    /** The certificates in a file, in PEM form. */
    record Authorities(NamedFile file) implements Trust {}

    /** Nobody has to: the connection is encrypted, but who the other one is remains open. */
    record Nobody() implements Trust {}
}
