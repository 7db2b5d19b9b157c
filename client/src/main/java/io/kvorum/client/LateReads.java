package io.kvorum.client;

import io.kvorum.client.http2.Http2Stream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

    boolean contains(Http2Stream stream) {
        return streams.contains(stream);
    }

    /** Removes an attempt whose response has begun to arrive, which the caller closes. Otherwise a response will wake the waiter. */
    @Nullable
    Http2Stream takeResponding(Waiter waiter) {
        for (int i = 0; i < streams.size(); i++) {
            streams.get(i).onChange(waiter);
            if (streams.get(i).hasData()) {
                return streams.remove(i);
            }
        }
        return null;
    }

    @Override
    public void close() {
        for (Http2Stream stream : streams) {
            stream.close();
        }
        streams.clear();
    }
}
