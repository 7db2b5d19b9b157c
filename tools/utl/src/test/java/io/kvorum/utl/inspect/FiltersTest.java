package io.kvorum.utl.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Parser;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ranges of numbers and of keys. */
final class FiltersTest {
    @Test
    void aSpanIncludesBothEndsAndMayLackEither() {
        assertThat(Span.of("index", "5:9")).isEqualTo(new Span(5, 9));
        assertThat(Span.of("index", "5")).isEqualTo(new Span(5, 5));
        assertThat(Span.of("index", "5:")).isEqualTo(new Span(5, Long.MAX_VALUE));
        assertThat(Span.of("index", ":9")).isEqualTo(new Span(0, 9));
        assertThat(Span.of("index", "")).isEqualTo(new Span(0, Long.MAX_VALUE));
        assertThat(new Span(5, 9).contains(9)).isTrue();
        assertThat(new Span(5, 9).contains(10)).isFalse();
        for (String wrong : List.of("a", "5-9", "5:9:11", "-1", "9999999999999999999")) {
            assertThatThrownBy(() -> Span.of("index", wrong))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("--index expects a number or a range such as 5:9, but got " + wrong);
        }
    }

    private static KeyFilter filter(String... arguments) {
        return KeyFilter.of(Parser.parse(Inspect.command(), List.of(arguments)));
    }

    private static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Test
    void aKeyIsItselfAndAPrefixAllThatBeginSo() {
        assertThat(filter().contains(key("anything"))).isTrue();
        assertThat(filter("--key=foo").contains(key("foo"))).isTrue();
        assertThat(filter("--key=foo").contains(key("foo1"))).isFalse();
        assertThat(filter("--prefix=foo").contains(key("foo1"))).isTrue();
        assertThat(filter("--prefix=foo").contains(key("fop"))).isFalse();
        assertThatThrownBy(() -> filter("--key=a", "--prefix=a")).isInstanceOf(Failure.class);
    }

    /** A deletion names a range, of which some keys may be those. */
    @Test
    void aRangeTouchesAFilterIfTheyHaveAKeyInCommon() {
        KeyFilter foo = filter("--prefix=foo");
        assertThat(foo.touches(key("a"), key("z"))).isTrue();
        assertThat(foo.touches(key("foo5"), ByteString.EMPTY)).isTrue();
        assertThat(foo.touches(key("a"), key("foo"))).isFalse();
        assertThat(foo.touches(key("fop"), key("z"))).isFalse();
        ByteString open = ByteString.copyFrom(new byte[1]);
        assertThat(foo.touches(key("a"), open)).isTrue();
        assertThat(foo.touches(key("fop"), open)).isFalse();
        assertThat(filter("--key=b").touches(key("a"), key("b"))).isFalse();
    }
}
