package io.kvorum.ratis;

import io.kvorum.spi.runtime.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the appenders of a leader share.
 *
 * @param confirmed hears that a follower has answered
 * @param appenders those that run, one for each follower
 */
record ReplicationContext(
        Clock clock,
        Duration heartbeat,
        Duration timeout,
        FollowerProgress followers,
        SnapshotSender snapshots,
        Runnable confirmed,
        Set<Appender> appenders) {
    ReplicationContext(
            Clock clock,
            Duration heartbeat,
            Duration timeout,
            FollowerProgress followers,
            SnapshotSender snapshots,
            Runnable confirmed) {
        this(clock, heartbeat, timeout, followers, snapshots, confirmed, ConcurrentHashMap.newKeySet());
    }

    /** Has each follower asked now whether it still follows. */
    void sendHeartbeats() {
        appenders.forEach(Appender::triggerHeartbeat);
    }
}
