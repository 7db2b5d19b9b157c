package io.kvorum.ctl.shell;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Words are those that {@code sh} would make of a line. */
final class TypedLineTest {
    @Test
    void quotesAndBackslashesAreThoseOfSh() {
        assertThat(TypedLine.of("put  k 'a \"b\" \\c' \"d 'e' \\\" \\f\" g\\ h i'j'\"k\" ''")
                        .texts())
                .containsExactly("put", "k", "a \"b\" \\c", "d 'e' \" \\f", "g h", "ijk", "");
        assertThat(TypedLine.of("get a#b # rest\nget c").texts()).containsExactly("get", "a#b", "get", "c");
        assertThat(TypedLine.of("get \\\n  a\\\nb").texts()).containsExactly("get", "ab");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put k 'a", "put k \"a\nb", "put k a\\", "put k \"a\\\""})
    void whatHasNoEndGoesOn(String line) {
        assertThat(TypedLine.of(line).isOpen()).isTrue();
    }

    @Test
    void whatOnlySystemsShellsKnowIsTold() {
        assertThat(TypedLine.of("get a | head").operator()).isEqualTo("|");
        assertThat(TypedLine.of("get a;").operator()).isEqualTo(";");
        assertThat(TypedLine.of("get 'a|b' \"c;\" d\\>").operator()).isEmpty();
    }

    @Property(tries = 300, seed = "1")
    void anEscapedTextIsOneWord(@ForAll String text) {
        if (!text.isEmpty() && text.indexOf('\n') < 0) {
            assertThat(TypedLine.of("get " + TypedLine.escape(text)).texts()).containsExactly("get", text);
        }
    }
}
