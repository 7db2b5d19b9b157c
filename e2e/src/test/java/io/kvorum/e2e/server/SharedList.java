package io.kvorum.e2e.server;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.runtime.Signal;
import java.util.ArrayList;
import java.util.List;

/** Entries that are committed as soon as they are here. Its entries carry no context. The first founder leads for ever. */
final class SharedList {
    static final long TERM = 1;

    private final List<CommittedEntry> entries = new ArrayList<>();
    private final List<Signal> followers = new ArrayList<>();
    private Membership membership = Membership.EMPTY;

    synchronized void found(Membership founders) {
        if (entries.isEmpty()) {
            appendMembership(founders);
        }
    }

    synchronized void follow(Signal follower) {
        followers.add(follower);
        follower.raise();
    }

    synchronized void append(Bytes command) {
        entries.add(new CommittedEntry.Command(length() + 1, TERM, command));
        followers.forEach(Signal::raise);
    }

    /** Changes peer URLs; the test wants no more. */
    synchronized void change(MembershipChange.UpdateAddresses update) {
        List<Member> members = membership.members().stream()
                .map(member -> member.id().equals(update.member())
                        ? new Member(member.id(), update.peerUrls(), member.learner())
                        : member)
                .toList();
        appendMembership(new Membership(members, membership.removed()));
    }

    private void appendMembership(Membership next) {
        membership = next;
        entries.add(new CommittedEntry.MembershipChanged(length() + 1, TERM, next, Bytes.EMPTY));
        followers.forEach(Signal::raise);
    }

    synchronized MemberId leader() {
        return membership.voters().get(0);
    }

    synchronized long length() {
        return entries.size();
    }

    synchronized List<CommittedEntry> after(long index) {
        return List.copyOf(entries.subList((int) index, entries.size()));
    }
}
