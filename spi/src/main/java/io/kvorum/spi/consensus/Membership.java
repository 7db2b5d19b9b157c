package io.kvorum.spi.consensus;

import io.kvorum.spi.MemberId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The members of a cluster as of some entry.
 *
 * @param members ascending by id
 * @param removed every id that was ever removed; they never come back (R278)
 */
public record Membership(List<Member> members, List<MemberId> removed) {
    /** Before bootstrap. */
    public static final Membership EMPTY = new Membership(List.of(), List.of());

    public Membership {
        members = members.stream().sorted(Comparator.comparing(Member::id)).toList();
        removed = removed.stream().sorted().toList();
    }

    /** The member of that id, if there is one. Called for every message and turn, so it makes no stream. */
    public Optional<Member> find(MemberId id) {
        for (Member member : members) {
            if (member.id().equals(id)) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    /**
     * Whom a member must be able to reach that has come as far as this membership. One that joins reads of a past in which it was
     * no member yet, while those who bring it the entries are the members of today.
     *
     * @param known the members as the member was told when it joined; {@link #EMPTY} for one that did not
     */
    public Membership toReach(MemberId self, Membership known) {
        boolean joining = find(self).isEmpty() && !removed.contains(self);
        if (!joining) {
            return this;
        }
        List<Member> all = new ArrayList<>(known.members());
        members.stream().filter(member -> known.find(member.id()).isEmpty()).forEach(all::add);
        return new Membership(all, removed);
    }

    /** The members that vote. */
    public List<MemberId> voters() {
        return members.stream()
                .filter(member -> !member.learner())
                .map(Member::id)
                .toList();
    }

    /** The members that only follow. */
    public List<MemberId> learners() {
        return members.stream().filter(Member::learner).map(Member::id).toList();
    }
}
