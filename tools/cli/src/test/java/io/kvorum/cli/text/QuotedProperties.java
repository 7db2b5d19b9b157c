package io.kvorum.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** What was quoted means the same when it is read; what Go writes is written alike. */
final class QuotedProperties {
    @Property(seed = "1")
    void anyBytesComeBack(@ForAll byte[] bytes) {
        String quoted = Quoted.quote(bytes);
        assertThat(Quoted.end(quoted + " more", 0)).isEqualTo(quoted.length());
        assertThat(Text.bytes(Quoted.unquote(quoted))).isEqualTo(bytes);
    }

    @Property(seed = "1")
    void anyBytesAreAText(@ForAll byte[] bytes) {
        assertThat(Text.bytes(Text.of(bytes))).isEqualTo(bytes);
    }

    /** Texts that Go's {@code %q} gives. */
    @Test
    void escapesAreThoseOfGo() {
        assertThat(Quoted.quote(new byte[] {'a', 1, -1, '"', '\\', (byte) 0xc3, (byte) 0xa9, '\n', '.'}))
                .isEqualTo("\"a\\x01\\xff\\\"\\\\é\\n.\"");
        assertThat(Quoted.quote("\u007f\u00a0\u200b\ud83d\ude00")).isEqualTo("\"\\x7f\\u00a0\\u200b\ud83d\ude00\"");
    }

    @Test
    void unknownEscapesAreRefused() {
        assertThatThrownBy(() -> Quoted.unquote("\"\\q\"")).hasMessage("invalid syntax");
        assertThatThrownBy(() -> Quoted.unquote("\"\\x1\"")).hasMessage("invalid syntax");
    }
}
