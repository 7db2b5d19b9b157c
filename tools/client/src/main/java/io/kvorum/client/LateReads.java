package io.kvorum.client;

import io.kvorum.client.http2.Http2Stream;
import java.util.ArrayList;
import java.util.List;

/** The late attempts of a read or login. They stay open while it is tried on other members, because they can still succeed. */
final class LateReads implements AutoCloseable {
    /** Bounds the logins that accumulate during a long outage. */
    private static final int STREAMS_MAX = 64;

    private final List<Http2Stream> streams = new ArrayList<>();

    void add(Http2Stream stream) {
        if (streams.size() == STREAMS_MAX) {
            streams.remove(0).close();
        }
        streams.add(stream);
    }

    void closeUnlessLate(Http2Stream stream) {
        if (!streams.contains(stream)) {
            stream.close();
        }
    }

    boolean isEmpty() {
        return streams.isEmpty();
    }

    /** Whether the response to one of them has begun to arrive. */
    boolean hasResponse() {
        for (Http2Stream stream : streams) {
            if (stream.hasData()) {
                return true;
            }
        }
        return false;
    }

    /** Removes an attempt that has a response, or else the oldest. The caller closes it. */
    Http2Stream take() {
        int best = streams.size() - 1;
        while (best > 0 && !streams.get(best).hasData()) {
            best--;
        }
        return streams.remove(best);
    }

    @Override
    public void close() {
        for (Http2Stream stream : streams) {
            stream.close();
        }
        streams.clear();
    }
}
