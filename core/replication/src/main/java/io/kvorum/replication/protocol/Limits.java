package io.kvorum.replication.protocol;

/**
 * The bounds of a protocol. A tick is one heartbeat interval, and sizes are in bytes.
 *
 * @param electionTicks the election timeout; at least 2
 * @param appendBytesMax size of one append message; a larger single entry travels alone
 * @param inflightMessagesMax append messages to one follower that are not answered yet
 * @param inflightBytesMax their size
 * @param pendingBytesMax entries that are not handed out for applying yet; above it clients are refused
 * @param cacheBytesMax entries kept in memory only because a follower may still need them
 */
public record Limits(
        int electionTicks,
        long appendBytesMax,
        int inflightMessagesMax,
        long inflightBytesMax,
        long pendingBytesMax,
        long cacheBytesMax) {
    public Limits {
        if (electionTicks < 2) {
            throw new IllegalArgumentException("the election timeout must be at least two ticks, not " + electionTicks);
        }
    }

    /** Derives the other bounds from the memory for unapplied entries. */
    public static Limits of(int electionTicks, long pendingBytesMax) {
        // A follower acknowledges after its sync, and must keep receiving entries during a slow one.
        int inflightMessages = 2048;
        return new Limits(
                electionTicks, 1 << 20, inflightMessages, pendingBytesMax / 8, pendingBytesMax, pendingBytesMax / 4);
    }

    /** The same with another size of append messages. */
    public Limits withAppendBytesMax(long bytes) {
        return new Limits(electionTicks, bytes, inflightMessagesMax, inflightBytesMax, pendingBytesMax, cacheBytesMax);
    }
}
