package io.kvorum.client;

/** Whether a call can be retried when its outcome is unknown. */
enum Repeat {
    /** The call is read-only or idempotent. */
    ALWAYS,
    /** A retry could apply the change twice, unless the call has a request id and the members remember it. */
    WITH_ID,
    /** A retry could apply the change twice. */
    NEVER
}
