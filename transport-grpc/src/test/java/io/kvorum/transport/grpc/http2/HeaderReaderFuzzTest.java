package io.kvorum.transport.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Valid and damaged HPACK blocks decode to the same fields as with Netty's decoder, or fail with both. */
final class HeaderReaderFuzzTest {
    private static final int SIZE_MAX = 1 << 20;
    private static final List<String> NAMES =
            List.of(":path", ":authority", "content-type", "cookie", "www-authenticate", "token", "x-a", "x-b");

    @Test
    void blocksDecodeAsWithNetty() throws Exception {
        int rejected = 0;
        int acceptedAfterDamage = 0;
        for (int seed = 0; seed < Mutations.SEEDS; seed++) {
            Random random = new Random(seed);
            DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder(
                    (name, value) -> random.nextInt(8) == 0, true, 16, random.nextBoolean() ? 0 : 20);
            HeaderReader reader = new HeaderReader(SIZE_MAX);
            ReferenceDecoder reference = new ReferenceDecoder();
            byte[] block = {};
            for (int i = 0; i < 12; i++) {
                // A repeated block exercises the reader's cache of the last one.
                block = random.nextInt(4) == 0 ? block : validBlock(encoder, random);
                boolean damaged = random.nextInt(5) == 0;
                block = damaged ? Mutations.mutate(block, random) : block;
                Optional<List<String>> expected = reference.decode(block);
                byte[] input = block;
                assertThat(decode(reader, block))
                        .as("seed %d, block %s", seed, HexFormat.of().formatHex(input))
                        .isEqualTo(expected);
                if (expected.isEmpty()) {
                    rejected++;
                    break;
                }
                acceptedAfterDamage += damaged ? 1 : 0;
            }
        }
        assertThat(rejected).isGreaterThan(Mutations.SEEDS / 10);
        assertThat(acceptedAfterDamage).isGreaterThan(Mutations.SEEDS / 10);
    }

    private static byte[] validBlock(DefaultHttp2HeadersEncoder encoder, Random random) throws Http2Exception {
        Http2Headers headers = new DefaultHttp2Headers(false);
        for (int i = random.nextInt(6); i > 0; i--) {
            int length = random.nextInt(20) == 0 ? random.nextInt(1_500) : random.nextInt(12);
            headers.add(
                    NAMES.get(random.nextInt(NAMES.size())),
                    random.nextBoolean()
                            ? "value-" + random.nextInt(3)
                            : new AsciiString(Mutations.randomBytes(length, random)));
        }
        if (random.nextInt(8) == 0) {
            encoder.maxHeaderTableSize(random.nextInt(HeaderTable.BYTES + 1) >> random.nextInt(6));
        }
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(1, headers, block);
        return ByteBufUtil.getBytes(block);
    }

    private static Optional<List<String>> decode(HeaderReader reader, byte[] block) {
        // As on a connection, the block lies between other bytes.
        byte[] buffer = new byte[block.length + 16];
        Arrays.fill(buffer, (byte) 0x82);
        System.arraycopy(block, 0, buffer, 3, block.length);
        try {
            return Optional.of(Objects.requireNonNull(reader.read(buffer, 3, 3 + block.length)).fields().stream()
                    .map(field -> field.name() + "=" + field.value())
                    .toList());
        } catch (BrokenConnectionException invalid) {
            assertThat(invalid.error()).isEqualTo(Http2Error.COMPRESSION_ERROR);
            return Optional.empty();
        }
    }

    /** Records the fields in their order on the wire, which Netty's own collection does not keep. */
    private static final class ReferenceDecoder extends DefaultHttp2HeadersDecoder {
        private final List<String> fields = new ArrayList<>();

        ReferenceDecoder() {
            super(false, SIZE_MAX);
        }

        @Override
        protected Http2Headers newHeaders() {
            return new DefaultHttp2Headers(false) {
                @Override
                public Http2Headers add(CharSequence name, CharSequence value) {
                    fields.add(name + "=" + value);
                    return this;
                }
            };
        }

        Optional<List<String>> decode(byte[] block) {
            fields.clear();
            try {
                decodeHeaders(1, Unpooled.wrappedBuffer(block));
                return Optional.of(List.copyOf(fields));
            } catch (Http2Exception invalid) {
                return Optional.empty();
            }
        }
    }
}
