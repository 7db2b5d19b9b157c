package io.kvorum.client;

import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The connections that one attempt of a call uses, for the call itself and for its login. A null result means: wait, and try again. */
final class StreamSource {
    final ConnectionPool pool;
    final Waiter waiter;
    final Deadline deadline;

    /** This attempt's share of the call's time, if the other members got as much. */
    Deadline share;

    /** The application's, for all streams of the attempt. */
    Map<String, String> headers = Map.of();

    /** False if the caller has named the member, which may then belong to any cluster. */
    boolean guarded;

    private final long since;
    private @Nullable Deadline connectLimit;
    private long connectingSince;

    /** @param since the {@link System#nanoTime} at which the attempt began; a connection attempt that has failed since then is not repeated */
    StreamSource(ConnectionPool pool, Waiter waiter, long since, Deadline deadline) {
        this.pool = pool;
        this.waiter = waiter;
        this.since = since;
        this.deadline = deadline;
        share = deadline;
    }

    @Nullable
    Http2Connection connection() {
        Members members = pool.member.members;
        Http2Connection connection = pool.withRoom();
        if (connection != null) {
            connectLimit = null;
            if (guarded) {
                members.guard.check(pool.member, connection.clusterId, members.inUse());
            }
            return connection;
        }
        if (connectLimit == null) {
            connectLimit = deadline.orIn(members.connectLimit);
            connectingSince = System.nanoTime();
        }
        waiter.waitFor(
                members.changed, pool.connect(since, connectingSince, connectLimit) ? connectLimit : Deadline.PASSED);
        return null;
    }

    /** @param callDeadline the deadline that the member enforces */
    @Nullable
    Http2Stream open(String method, Map<String, String> metadata, Deadline callDeadline) {
        Map<String, String> all = metadata;
        if (!headers.isEmpty()) {
            all = new HashMap<>(headers);
            all.putAll(metadata);
        }
        Http2Connection connection = connection();
        Http2Stream stream = connection == null ? null : connection.tryOpen(method, all, callDeadline);
        if (connection != null && stream == null) {
            waitFor(pool.member.members.changed, connection.isBlocked() ? deadline : Deadline.PASSED);
        }
        return stream;
    }

    /** Waits before the request is complete, when a timeout leaves no doubt. */
    void waitFor(Waiter.@Nullable Group event, Deadline until) {
        if (deadline.passed()) {
            throw Deadline.exceeded(null).beforeWriting();
        }
        waiter.waitFor(event, until);
    }
}
