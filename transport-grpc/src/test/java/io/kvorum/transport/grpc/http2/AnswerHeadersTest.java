package io.kvorum.transport.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.StatusCode;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Netty's codec reads what a client would. */
class AnswerHeadersTest {
    private final AnswerHeaders headers = new AnswerHeaders();
    private final DefaultHttp2HeadersDecoder client = new DefaultHttp2HeadersDecoder(false);

    private Http2Headers read(byte[] block) throws Exception {
        return client.decodeHeaders(1, Unpooled.wrappedBuffer(block));
    }

    private void expectCalls() throws Exception {
        for (int call = 0; call < 3; call++) {
            Http2Headers begin = read(headers.begin(call == 1));
            assertThat(begin.status()).hasToString("200");
            assertThat(begin.get("content-type")).hasToString("application/grpc");
            assertThat(begin.get("grpc-encoding")).hasToString("identity");
            assertThat(begin.get("grpc-accept-encoding")).hasToString("gzip");
            assertThat(begin.contains("kvorum-request-id")).isEqualTo(call == 1);
            Http2Headers end = read(headers.success());
            assertThat(end.get("grpc-status")).hasToString("0");
            assertThat(end.size()).isEqualTo(1);
        }
    }

    @Test
    void successIsTheSameEachTimeAndSoonAFewBytes() throws Exception {
        expectCalls();
        assertThat(headers.begin(false)).hasSize(4);
        assertThat(headers.success()).hasSize(1);
    }

    /** A field value must not begin or end with a space (RFC 9113, 8.2.1). */
    @Test
    void spacesAtTheEndsOfAMessageAreEscaped() throws Exception {
        assertThat(read(headers.failure(true, false, StatusCode.UNKNOWN, " a b "))
                        .get("grpc-message"))
                .hasToString("%20a b%20");
    }

    @Test
    void aStreamMayEndLongAfterOthers() throws Exception {
        read(headers.begin(false));
        read(headers.begin(false));
        expectCalls();
    }

    /** Clients that remember nothing, too little for all, just enough, and more than that. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 213, 1_000, 65_536, -1})
    void theClientSaysHowMuchItRemembers(int tableBytes) throws Exception {
        client.configuration().maxHeaderTableSize(tableBytes & 0xffff_ffffL);
        headers.limit(tableBytes);
        expectCalls();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 213, 1_000, 65_536})
    void andItMaySayOtherwiseLater(int tableBytes) throws Exception {
        expectCalls();
        client.configuration().maxHeaderTableSize(tableBytes);
        headers.limit(tableBytes);
        expectCalls();
    }

    @Test
    void errorsHaveTheirTextInPrintableForm() throws Exception {
        Http2Headers alone = read(headers.failure(true, true, StatusCode.NOT_FOUND, "100 % für\nalle"));
        assertThat(alone.status()).hasToString("200");
        assertThat(alone.get("content-type")).hasToString("application/grpc");
        assertThat(alone.get("grpc-status")).hasToString("5");
        assertThat(alone.get("grpc-message")).hasToString("100 %25 f%C3%BCr%0Aalle");
        assertThat(alone.contains("kvorum-request-id")).isTrue();
        Http2Headers behind = read(headers.failure(false, false, StatusCode.UNAVAILABLE, "x".repeat(300)));
        assertThat(behind.contains(":status")).isFalse();
        assertThat(behind.get("grpc-message")).hasSize(300);
    }
}
