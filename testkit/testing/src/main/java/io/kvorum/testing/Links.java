package io.kvorum.testing;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Which links between members are cut, and how long their messages take. Any thread. */
final class Links implements Faults {
    private final Set<Link> cut = ConcurrentHashMap.newKeySet();
    private final Set<String> isolated = ConcurrentHashMap.newKeySet();
    private final Set<String> outgoingCut = ConcurrentHashMap.newKeySet();
    private final Map<String, Duration> delays = new ConcurrentHashMap<>();

    /** Two members in either order. */
    private record Link(String one, String other) {
        static Link between(String a, String b) {
            return a.compareTo(b) < 0 ? new Link(a, b) : new Link(b, a);
        }
    }

    @Override
    public void cut(String one, String other) {
        cut.add(Link.between(one, other));
    }

    @Override
    public void isolate(String member) {
        isolated.add(member);
    }

    @Override
    public void cutOutgoing(String member) {
        outgoingCut.add(member);
    }

    @Override
    public boolean isIsolated(String member) {
        return isolated.contains(member);
    }

    @Override
    public void delay(String member, Duration delay) {
        delays.put(member, delay);
    }

    @Override
    public void heal() {
        cut.clear();
        isolated.clear();
        outgoingCut.clear();
        delays.clear();
    }

    boolean isCut(String from, String to) {
        return isolated.contains(from)
                || isolated.contains(to)
                || outgoingCut.contains(from)
                || cut.contains(Link.between(from, to));
    }

    /** The delay of a message: the greater of the two members' delays. */
    Duration delay(String from, String to) {
        Duration here = delays.getOrDefault(from, Duration.ZERO);
        Duration there = delays.getOrDefault(to, Duration.ZERO);
        return here.compareTo(there) > 0 ? here : there;
    }
}
