package io.kvorum.examples.redis;

// region page
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import java.nio.ByteBuffer;
import java.util.List;

/** Responds to {@code GET}, and drops any other datagram, because it may be a response. */
record UdpHandler(Connection connection) implements ConnectionHandler {
    static final int VALUE_BYTES_MAX = 1200;

    @Override
    public void onBytes(ByteBuffer input) {
        List<ByteString> words;
        try {
            words = Resp.read(input);
        } catch (KvorumException unparsable) {
            return;
        }
        if (words.size() == 2 && words.get(0).toStringUtf8().equalsIgnoreCase("GET")) {
            var get = RangeRequest.newBuilder().setKey(words.get(1)).build();
            connection.useOwnIdentity();
            connection.call(connection.service(Kv.class)::range, get, found -> {
                send(found.count() == 0 ? "$-1" : bulk(Rows.value(found.rows().get(0))));
            });
        }
    }

    @Override
    public void onError(KvorumException error) {
        send("-ERR " + error.text().replaceAll("[^ -~]", "?"));
    }

    private static String bulk(ByteString value) {
        Resp.require(value.size() <= VALUE_BYTES_MAX, "the value is too large for UDP");
        return "$" + value.size() + "\r\n" + value.toString(ISO_8859_1);
    }

    private void send(String response) {
        connection.write((response + "\r\n").getBytes(ISO_8859_1));
    }
}
// endregion
