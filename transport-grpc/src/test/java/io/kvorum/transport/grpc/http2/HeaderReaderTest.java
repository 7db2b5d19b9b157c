package io.kvorum.transport.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Netty's codec says what is right. */
class HeaderReaderTest {
    private static final int SIZE_MAX = 64 * 1024;

    private final HeaderReader reader = new HeaderReader(SIZE_MAX);

    private static byte[] encode(DefaultHttp2HeadersEncoder encoder, Http2Headers headers) throws Exception {
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(3, headers, block);
        return ByteBufUtil.getBytes(block);
    }

    private RequestHeaders read(byte... block) throws BrokenConnectionException {
        return Objects.requireNonNull(reader.read(block, 0, block.length));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void headersAreReadAsNettyWritesThem(int huffmanFrom) throws Exception {
        DefaultHttp2HeadersEncoder encoder =
                new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, false, 64, huffmanFrom);
        Random random = new Random(7);
        for (int call = 0; call < 500; call++) {
            Http2Headers headers = new DefaultHttp2Headers(false)
                    .method("POST")
                    .path("/etcdserverpb.KV/Put")
                    .add("content-type", "application/grpc")
                    .add("grpc-timeout", random.nextInt(5_000_000) + "u");
            for (int i = random.nextInt(3); i > 0; i--) {
                headers.add("x-" + random.nextInt(60), text(random));
            }
            byte[] block = encode(encoder, headers);
            RequestHeaders found = read(block);
            assertThat(found).isNotNull();
            headers.forEach(header -> assertThat(found.text(header.getKey().toString()))
                    .as("%s of call", header.getKey())
                    .contains(headers.get(header.getKey()).toString()));
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(200); i > 0; i--) {
            text.append((char) random.nextInt(256));
        }
        return text.toString();
    }

    @Test
    void repeatedHeadersAreFoundOutOnce() throws Exception {
        DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
        Http2Headers headers = new DefaultHttp2Headers().path("/a/B").add("token", "t");
        read(encode(encoder, headers));
        RequestHeaders second = read(encode(encoder, headers));
        assertThat(read(encode(encoder, headers))).isSameAs(second);
        assertThat(second.token()).contains("t");

        read(encode(encoder, new DefaultHttp2Headers().path("/c/D")));
        assertThat(read(encode(encoder, headers)).path)
                .as("the table has moved, and so have the numbers")
                .isEqualTo(new HeaderField(":path", "/a/B"));
    }

    @Test
    void moreHeadersThanACallMayHaveAreNotKept() throws Exception {
        byte[] field = new byte[4_008];
        field[0] = 0x40;
        field[1] = 1;
        field[2] = 'x';
        field[3] = 127;
        field[4] = (byte) 0xa3;
        field[5] = 0x1e;
        assertThat(read(field)).isNotNull();
        byte[] named = new byte[17];
        Arrays.fill(named, (byte) (0x80 | 62));
        assertThat(reader.read(named, 0, named.length)).as("68,000 bytes").isNull();
        byte[] bomb = new byte[10_000];
        Arrays.fill(bomb, (byte) (0x80 | 62));
        assertThatThrownBy(() -> read(bomb)).hasMessage("header list too large");
    }

    @Test
    void brokenBlocksEndTheConnection() {
        assertThatThrownBy(() -> read((byte) 0x80)).hasMessage("invalid HPACK index");
        assertThatThrownBy(() -> read((byte) (0x80 | 62))).hasMessage("invalid HPACK index");
        assertThatThrownBy(() -> read((byte) 0, (byte) 5, (byte) 'a')).hasMessage("truncated header block");
        assertThatThrownBy(() -> read((byte) 0x82, (byte) 0x20)).hasMessage("HPACK table size update after a field");
        assertThatThrownBy(() -> read((byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff))
                .hasMessage("HPACK integer too large");
        assertThatThrownBy(() -> read((byte) 0x3f, (byte) 0xe2, (byte) 0x1f)).hasMessage("HPACK table size too large");
        assertThatThrownBy(() -> read((byte) 0, (byte) 0x84, (byte) -1, (byte) -1, (byte) -1, (byte) -1, (byte) 0))
                .hasMessage("invalid Huffman code");
    }
}
