package io.kvorum.engine.config;

/** The processes that a member's peer port accepts. */
public enum PeerTrust {
    /** The port verifies no certificates, or also accepts plain text. */
    ANYONE,
    /** The port accepts every certificate from a CA that also issues those of clients. */
    CLIENTS_TOO,
    /** The port requires an allowed name, or a certificate from a CA that is not that of the clients. */
    MEMBERS_ONLY
}
