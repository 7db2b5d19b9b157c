package io.kvorum.raft.core.outcome;

/** Why a leader stopped leading without hearing of another one. */
public enum StepDown {
    /** It did not hear from a majority for an election timeout. */
    NO_QUORUM,
    /** Nothing that it writes became durable for an election timeout, and another voter is much faster. */
    SLOW_LOG,
    /** It is no member any more, and somebody else can lead. */
    REMOVED
}
