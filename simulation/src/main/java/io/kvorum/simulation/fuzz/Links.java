package io.kvorum.simulation.fuzz;

import io.kvorum.spi.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;

/** The messages in flight. A link that is held keeps its messages, so that they can arrive terms later. */
final class Links {
    private static final int STRAGGLERS_AT_ONCE = 4;

    private final RandomGenerator random;
    private final Mix mix;
    private final List<Link> links = new ArrayList<>();
    private final List<Packet> stragglers = new ArrayList<>();
    private final List<Link> open = new ArrayList<>();

    private static final class Link {
        final MemberId from;
        final MemberId to;
        final List<Packet> queue = new ArrayList<>();

        /** The step at which it is released; 0 while it is not held. */
        int heldUntil;

        Link(MemberId from, MemberId to) {
            this.from = from;
            this.to = to;
        }
    }

    Links(RandomGenerator random, Mix mix) {
        this.random = random;
        this.mix = mix;
    }

    void add(Packet packet) {
        boolean straggles = percent(mix.stragglers);
        if (straggles) {
            stragglers.add(packet);
        }
        if (!percent(straggles ? 50 : mix.lost)) {
            link(packet.from(), packet.to()).queue.add(packet);
        }
    }

    /** Takes some of the messages that were set aside for this member. They arrive even if their link is held. */
    List<Packet> takeStragglers(MemberId to) {
        List<Packet> taken = new ArrayList<>();
        for (int i = stragglers.size() - 1; i >= 0 && taken.size() < STRAGGLERS_AT_ONCE; i--) {
            if (stragglers.get(i).to().equals(to) && random.nextBoolean()) {
                taken.add(stragglers.remove(i));
            }
        }
        return taken;
    }

    private Link link(MemberId from, MemberId to) {
        for (Link link : links) {
            if (link.from.equals(from) && link.to.equals(to)) {
                return link;
            }
        }
        links.add(new Link(from, to));
        return links.get(links.size() - 1);
    }

    /** Holds the selected links between these members until a step. */
    void hold(List<MemberId> members, BiPredicate<MemberId, MemberId> selected, int until) {
        for (MemberId from : members) {
            for (MemberId to : members) {
                Link link = link(from, to);
                if (selected.test(from, to)) {
                    link.heldUntil = Math.max(link.heldUntil, until);
                } else if (mix.onePartition) {
                    release(link);
                }
            }
        }
    }

    private void release(Link link) {
        if (link.heldUntil != 0 && percent(mix.backlogLost)) {
            link.queue.clear();
        }
        link.heldUntil = 0;
    }

    /** Releases the links whose time is over, and returns whether {@link #take} has a message. */
    boolean advanceTo(int step) {
        open.clear();
        for (Link link : links) {
            if (link.heldUntil <= step) {
                release(link);
                if (!link.queue.isEmpty()) {
                    open.add(link);
                }
            }
        }
        return !open.isEmpty();
    }

    Packet take() {
        List<Packet> queue = open.get(random.nextInt(open.size())).queue;
        Packet packet = queue.remove(percent(mix.reordered) ? random.nextInt(queue.size()) : 0);
        if (percent(mix.duplicated)) {
            queue.add(packet);
        }
        return packet;
    }

    private boolean percent(int chance) {
        return chance > 0 && random.nextInt(100) < chance;
    }
}
