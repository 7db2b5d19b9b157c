package io.kvorum.spi.consensus;

import io.kvorum.spi.Bytes;

/** An entry that every member will apply. */
public sealed interface CommittedEntry {
    /** Place in the sequence, from 1 on, without gap. */
    long index();

    /**
     * The term in which a leader appended it (CON-10). It may be lower than an earlier entry's; the machine then ignores what only a leader
     * may decide, such as a lease expiry. For that to protect leases, deliver an entry of each term before {@code onLeading}.
     */
    long term();

    /**
     * A proposed command.
     *
     * @param payload what was proposed, byte for byte
     */
    record Command(long index, long term, Bytes payload) implements CommittedEntry {}

    /**
     * A change of membership is done.
     *
     * @param membership the members from this entry on
     * @param context what was given with the change (CON-13); empty for the bootstrap membership, and from an algorithm whose
     *     entries cannot carry it: the machine then recognises a change by what it has brought about
     */
    record MembershipChanged(long index, long term, Membership membership, Bytes context) implements CommittedEntry {}

    /** An entry of the algorithm's own, such as the first of a term. Only its index counts. */
    record Blank(long index, long term) implements CommittedEntry {}
}
