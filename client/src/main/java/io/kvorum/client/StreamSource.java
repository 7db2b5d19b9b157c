package io.kvorum.client;

import com.google.protobuf.Parser;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Stream;
import java.util.HashMap;
import java.util.Map;

/**
 * The connections that one attempt of a call uses, for the call itself and for its login.
 *
 * @param since the {@link System#nanoTime} at which the attempt began; a connection attempt that has failed since then is not repeated
 * @param connectDeadline the deadline for getting a connection
 * @param share this attempt's share of the call's time, if the other members got as much
 * @param headers the application's, for all streams of the attempt
 * @param guarded false if the application has named the member, which may then belong to any cluster
 */
record StreamSource(
        Member member,
        ConnectionPool pool,
        long since,
        Deadline connectDeadline,
        Deadline share,
        Map<String, String> headers,
        boolean guarded) {
    void connect() {
        var unused = pool.awaitConnection(connectDeadline, since);
    }

    Http2Stream open(String method, Map<String, String> metadata, Deadline callDeadline) {
        Map<String, String> all = metadata;
        if (!headers.isEmpty()) {
            all = new HashMap<>(headers);
            all.putAll(metadata);
        }
        return pool.open(method, all, callDeadline, connectDeadline, since, guarded);
    }

    /** Makes a repeatable call that needs no token; see {@link ResponseWait}. */
    <A> A exchange(String method, byte[] request, Deadline deadline, LateReads late, Parser<A> parser) {
        Http2Stream stream = open(method, Map.of(), deadline);
        try {
            stream.send(request, true, deadline);
            try (Http2Stream responding = new ResponseWait(this, stream, deadline, true, late).await()) {
                return Exchange.answer(responding, deadline, Integer.MAX_VALUE, Exchange.reader(parser));
            }
        } finally {
            late.closeUnlessLate(stream);
        }
    }
}
