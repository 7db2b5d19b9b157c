package io.kvorum.server.peers;

import io.kvorum.engine.cluster.PeerHistory;
import io.kvorum.engine.origin.OwnHistory;
import io.kvorum.server.config.Configuration;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Stops a member that a peer refuses as removed. A restored member verifies that first: it has a founder's ID, which the history before
 * the restore may have removed, and {@code --auto-rejoin} would then discard the restored data. It asks as a non-member, because its ID is
 * refused. Any thread.
 */
final class RemovalCheck implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RemovalCheck.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** The transport repeats a refusal at every attempt to connect. */
    private static final long PAUSE_NANOSECONDS = Duration.ofSeconds(5).toNanos();

    private final Configuration configuration;
    private final NodeRuntime runtime;
    private final MemberId self;
    private final OwnHistory own;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile long nextAt;
    private volatile boolean warned;

    RemovalCheck(Configuration configuration, NodeRuntime runtime, MemberId self, OwnHistory own) {
        this.configuration = configuration;
        this.runtime = runtime;
        this.self = self;
        this.own = own;
        this.nextAt = runtime.clock().nanoseconds();
    }

    @Override
    public void run() {
        if (!own.isRestored() || own.membership().removed().contains(self)) {
            runtime.halt(Removal.REASON, null);
        } else if (runtime.clock().nanoseconds() - nextAt >= 0 && asking.compareAndSet(false, true)) {
            // The inquiry blocks, and a lane may share its thread with others.
            Thread thread = new Thread(this::ask, "removal-check");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Blocks. */
    void ask() {
        try (PeerInquiry inquiry = new PeerInquiry(configuration, Path.of(configuration.dataDirectory()))) {
            List<String> urls =
                    own.otherMembers().flatMap(peer -> peer.peerUrls().stream()).toList();
            List<PeerHistory> peers = inquiry.askHistories(urls, TIMEOUT, Level.INFO);
            if (peers.stream()
                    .anyMatch(peer -> peer.history().equals(own.history())
                            && peer.list().removed().contains(self))) {
                runtime.halt(Removal.REASON, null);
            } else {
                warnOnce(peers);
                own.stopIfOutnumbered(peers);
            }
        } finally {
            nextAt = runtime.clock().nanoseconds() + PAUSE_NANOSECONDS;
            asking.set(false);
        }
    }

    private void warnOnce(List<PeerHistory> histories) {
        if (!warned && histories.stream().anyMatch(own::differsFrom)) {
            warned = true;
            LOG.warn("ignoring this member's removal by a peer whose history began differently; restore the same backup"
                    + " on all members, or replace the members whose data you do not want to keep");
        }
    }
}
