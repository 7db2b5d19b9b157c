package io.kvorum.replication.outcome;

/** Why a leader stopped leading without hearing of another one. */
public enum StepDown {
    /** It did not hear from a majority for an election timeout. */
    NO_QUORUM,
    /** Nothing that it writes became durable for an election timeout, and a majority without it is much faster. */
    SLOW_LOG,
    /** Its syncs are persistently slower than those of a majority, so it has begun to transfer leadership. */
    SLOWER_THAN_OTHERS,
    /** It is no member any more, and somebody else can lead. */
    REMOVED
}
