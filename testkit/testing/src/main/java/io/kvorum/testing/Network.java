package io.kvorum.testing;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerTarget;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The network between members in this JVM, which know one another by ids and URLs. Any thread. */
final class Network implements Faults {
    private final Links links = new Links();
    private final Map<Object, String> names = new ConcurrentHashMap<>(); // by member id, and by peer URL

    /** A member is registered under its URL from the start, and also under its ID once it knows its cluster. */
    void register(String name, Object idOrUrl) {
        names.put(idOrUrl, name);
    }

    @Override
    public void cut(String one, String other) {
        links.cut(one, other);
    }

    @Override
    public void isolate(String member) {
        links.isolate(member);
    }

    @Override
    public void cutOutgoing(String member) {
        links.cutOutgoing(member);
    }

    @Override
    public boolean isIsolated(String member) {
        return links.isIsolated(member);
    }

    @Override
    public void delay(String member, Duration delay) {
        links.delay(member, delay);
    }

    @Override
    public void heal() {
        links.heal();
    }

    boolean isCut(String from, PeerTarget to) {
        return to instanceof PeerTarget.Known known
                ? isCut(from, known.id())
                : links.isCut(from, name(((PeerTarget.Address) to).url()));
    }

    boolean isCut(String from, MemberId to) {
        return links.isCut(from, name(to));
    }

    Duration delay(String from, MemberId to) {
        return links.delay(from, name(to));
    }

    /** Returns an empty name for an unregistered member, so that only the faults of the sender apply. */
    private String name(Object idOrUrl) {
        return names.getOrDefault(idOrUrl, "");
    }
}
