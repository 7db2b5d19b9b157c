package io.kvorum.client.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HeaderBlockTest {
    private static String decoded(String hex) throws IOException {
        byte[] bytes = HexFormat.of().parseHex(hex);
        return new String(Huffman.decode(bytes, 0, bytes.length), StandardCharsets.UTF_8);
    }

    /** The examples of RFC 7541, appendix C.4 and C.6. */
    @Test
    void shortenedTextsAreRead() throws IOException {
        assertThat(decoded("f1e3c2e5f23a6ba0ab90f4ff")).isEqualTo("www.example.com");
        assertThat(decoded("a8eb10649cbf")).isEqualTo("no-cache");
        assertThat(decoded("6402")).isEqualTo("302");
        assertThat(decoded("d07abe941054d444a8200595040b8166e082a62d1bff")).isEqualTo("Mon, 21 Oct 2013 20:13:21 GMT");
        assertThat(decoded(
                        "94e7821dd7f2e6c7b335dfdfcd5b3960d5af27087f3672c1ab270fb5291f9587316065c003ed4ee5b1063d5007"))
                .isEqualTo("foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1");
    }

    @Test
    void whatIsWrittenIsRead() throws IOException {
        String token = "t".repeat(5_000);
        byte[] block = HeaderBlock.ofCall(false, "localhost", "etcdserverpb.KV/Put")
                .add("token", token)
                .toByteArray();

        assertThat(HeaderBlock.read(block))
                .containsEntry(":path", "/etcdserverpb.KV/Put")
                .containsEntry("token", token)
                .containsEntry("te", "trailers");
    }

    @Test
    void knownHeadersAreRead() throws IOException {
        // A table of no size, status 200 by its number, and content-type by that of its name.
        byte[] block = HexFormat.of().parseHex("20885f0161");

        assertThat(HeaderBlock.read(block)).isEqualTo(Map.of(":status", "200", "content-type", "a"));
    }

    @Test
    void damagedHeadersAreRefused() {
        for (String hex : new String[] {"be", "80", "5f05", "5fffffffffff7f", "0001", "1f"}) {
            assertThatThrownBy(() -> HeaderBlock.read(HexFormat.of().parseHex(hex)))
                    .as(hex)
                    .isInstanceOf(IOException.class);
        }
    }
}
