package io.kvorum.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ids by which Kvorum recognises a write that is sent again. A member that does so sends the id back; a plain etcd does not know it.
 * Any thread.
 */
final class RequestIds {
    static final String HEADER = "kvorum-request-id";

    private static final int LENGTH_MAX = 64;

    private volatile boolean remembered;
    private @Nullable SecureRandom random;

    synchronized String next() {
        random = random == null ? new SecureRandom() : random;
        byte[] id = new byte[16];
        random.nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    /** Whether a caller's own id can travel as it is. */
    static boolean usable(String id) {
        boolean printable = !id.isBlank() && id.length() <= LENGTH_MAX;
        for (int i = 0; i < id.length(); i++) {
            printable &= id.charAt(i) >= ' ' && id.charAt(i) <= '~';
        }
        return printable;
    }

    /** Looks at what an answer says. */
    void note(Http2Stream answered) {
        if (!remembered && answered.header(HEADER) != null) {
            remembered = true;
        }
    }

    /** Whether the cluster of this member remembers writes. Asks the member if no answer has shown it yet. */
    boolean remembered(Http2Connection member, Map<String, String> metadata, Deadline deadline) {
        if (!remembered) {
            try (Http2Stream stream = member.open("etcdserverpb.KV/Range", metadata, deadline)) {
                stream.send(smallestRead(), true, deadline);
                try {
                    stream.next(deadline, Integer.MAX_VALUE);
                } catch (EtcdException refused) {
                    // Kvorum echoes the id even with an error. An unavailable endpoint says nothing about the cluster.
                    if (refused.status() == StatusCode.UNAVAILABLE && stream.header(HEADER) == null) {
                        throw refused;
                    }
                }
                note(stream);
            }
        }
        return remembered;
    }

    private static byte[] smallestRead() {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[] {0}))
                .setSerializable(true)
                .setCountOnly(true)
                .build()
                .toByteArray();
    }
}
