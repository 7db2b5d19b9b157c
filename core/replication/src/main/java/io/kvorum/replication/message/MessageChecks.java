package io.kvorum.replication.message;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.HashSet;
import java.util.Set;

/** Validates what {@link PeerMessage} defines. Each method throws {@link ImplausibleMessageException}. Any thread. */
public final class MessageChecks {
    /** Nothing that is counted comes here: at a million a second it takes 146,000 years. */
    public static final long NUMBER_MAX = 1L << 62;

    /** More than one member can have waiting. */
    public static final int COMMANDS_MAX = 1 << 16;

    private MessageChecks() {}

    public static void check(PeerMessage message) {
        number("term", message.term());
        if (message instanceof PeerMessage.WithEntries batch) {
            entries(batch);
        } else if (message instanceof PeerMessage.ForwardedProposals proposals) {
            commands(
                    proposals.incarnation(),
                    proposals.firstSequence(),
                    proposals.commands().size());
        } else if (message instanceof PeerMessage.ProposalsRefused refusal) {
            commands(refusal.incarnation(), refusal.firstSequence(), refusal.count());
        } else if (message instanceof PeerMessage.ReadIndexResponse response) {
            number("read index", response.index());
        } else if (message instanceof PeerMessage.SnapshotOffer offer) {
            snapshot(offer);
        }
    }

    private static void entries(PeerMessage.WithEntries batch) {
        long term = batch.previousTerm();
        number("previous index", batch.previousIndex());
        number("previous term", term);
        for (LogEntry entry : batch.entries()) {
            require(entry.term() >= term, "entry terms decrease");
            term = entry.term();
            content(entry);
        }
        require(term <= batch.term(), "an entry has a future term");
    }

    private static void snapshot(PeerMessage.SnapshotOffer offer) {
        number("index of a snapshot", offer.meta().index());
        number("term of a snapshot", offer.meta().term());
        number("length of a snapshot", offer.meta().bytes());
        require(offer.meta().index() > 0 && offer.meta().term() > 0, "a snapshot covers no entry");
        require(offer.meta().term() <= offer.term(), "a snapshot has a future term");
        members(offer.meta().membership());
    }

    private static void content(LogEntry entry) {
        switch (entry.kind()) {
            case BLANK -> require(entry.payload().isEmpty(), "a no-op entry has a payload");
            case COMMAND -> {
                // The machine's affair
            }
            case MEMBERSHIP -> members(MembershipRecord.decode(entry.payload()).membership());
        }
    }

    private static void commands(long incarnation, long firstSequence, int count) {
        number("incarnation", incarnation);
        number("command number", firstSequence);
        require(count > 0 && count <= COMMANDS_MAX, count + " commands in one message");
    }

    private static void members(Membership membership) {
        require(!membership.voters().isEmpty(), "a membership without voters");
        Set<MemberId> ids = new HashSet<>(membership.removed());
        for (Member member : membership.members()) {
            require(ids.add(member.id()), "a member is listed twice, or as both present and removed");
        }
    }

    public static void number(String name, long value) {
        if (value < 0 || value > NUMBER_MAX) {
            throw new ImplausibleMessageException(name + " " + value + " is impossible");
        }
    }

    public static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ImplausibleMessageException(otherwise);
        }
    }
}
