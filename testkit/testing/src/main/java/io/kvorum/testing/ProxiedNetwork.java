package io.kvorum.testing;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The network between members that are processes. Each has a proxy in front of its peer port, which identifies the other members by
 * their process IDs.
 */
final class ProxiedNetwork implements Faults {
    private final Links links = new Links();
    private final Map<String, PeerProxy> proxies = new ConcurrentHashMap<>();
    private final Map<String, Long> processes = new ConcurrentHashMap<>();

    void add(String member, PeerProxy proxy) {
        proxies.put(member, proxy);
    }

    /** Applies the current faults to a member's new process. */
    void started(String member, long processId) {
        processes.put(member, processId);
        apply();
    }

    @Override
    public void cut(String one, String other) {
        requireOwners();
        links.cut(one, other);
        apply();
    }

    @Override
    public void isolate(String member) {
        requireOwners();
        links.isolate(member);
        apply();
    }

    @Override
    public void cutOutgoing(String member) {
        requireOwners();
        links.cutOutgoing(member);
        apply();
    }

    @Override
    public boolean isIsolated(String member) {
        return links.isIsolated(member);
    }

    @Override
    public void delay(String member, Duration delay) {
        requireOwners();
        links.delay(member, delay);
        apply();
    }

    @Override
    public void heal() {
        links.heal();
        proxies.values().forEach(PeerProxy::heal);
    }

    private void apply() {
        proxies.forEach((to, proxy) -> {
            if (links.isIsolated(to)) {
                proxy.cutAll();
            }
            processes.forEach((from, processId) -> apply(from, processId, to, proxy));
        });
    }

    private void apply(String from, long processId, String to, PeerProxy proxy) {
        if (links.isCut(from, to)) {
            proxy.cut(processId);
        }
        proxy.delay(processId, links.delay(from, to));
    }

    private static void requireOwners() {
        if (!SocketOwners.areKnown()) {
            throw new UnsupportedOperationException(
                    "network faults between processes need Linux, where /proc shows which process owns a"
                            + " connection; on other systems, run the members in this JVM, without processes()");
        }
    }
}
