package io.kvorum.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers, durations, sizes and words as etcdctl writes and reads them. */
final class GoTextsTest {
    /** T16. */
    @ParameterizedTest
    @CsvSource({
        "0, 0s",
        "1, 1ns",
        "662041, 662.041µs",
        "1060091, 1.060091ms",
        "2500000000, 2.5s",
        "60000000000, 1m0s",
        "3723000000000, 1h2m3s",
        "3600000000000, 1h0m0s",
        "-1500000, -1.5ms"
    })
    void t16_durationsHaveTheirLargestUnitFirst(long nanoseconds, String text) {
        assertThat(Durations.text(nanoseconds)).isEqualTo(text);
        assertThat(Durations.nanoseconds(text)).isEqualTo(nanoseconds);
    }

    @ParameterizedTest
    @CsvSource({
        "abc, 'time: invalid duration \"abc\"'", "5, 'time: missing unit in duration \"5\"'",
        "5x, 'time: unknown unit \"x\" in duration \"5x\"'", "'', 'time: invalid duration \"\"'"
    })
    void t16_whatIsNoDurationIsNamed(String text, String message) {
        assertThatThrownBy(() -> Durations.nanoseconds(text)).hasMessage(message);
    }

    /** T15. */
    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "9, 9 B",
        "999, 999 B",
        "1000, 1.0 kB",
        "20480, 20 kB",
        "2147483648, 2.1 GB",
        "12500, 12 kB",
        "9960, 10 kB",
        "9940, 9.9 kB"
    })
    void t15_sizesHaveDecimalUnits(long bytes, String text) {
        assertThat(Sizes.text(bytes)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "10, 16, 16",
        "-1, 10, -1",
        "7fffffffffffffff, 16, 9223372036854775807",
        "0x10, 0, 16",
        "010, 0, 8",
        "0b11, 0, 3",
        "1_000, 0, 1000",
        "-9223372036854775808, 10, -9223372036854775808"
    })
    void numbersAreRead(String text, int radix, long number) {
        assertThat(Numbers.signed(text, radix)).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "zz, 16, 'strconv.ParseInt: parsing \"zz\": invalid syntax'",
        "'', 10, 'strconv.ParseInt: parsing \"\": invalid syntax'",
        "9223372036854775808, 10, 'strconv.ParseInt: parsing \"9223372036854775808\": value out of range'",
        "1_000, 10, 'strconv.ParseInt: parsing \"1_000\": invalid syntax'"
    })
    void whatIsNoNumberIsNamed(String text, int radix, String message) {
        assertThatThrownBy(() -> Numbers.signed(text, radix)).hasMessage(message);
    }

    @Test
    void membersHaveNumbersWithoutASign() {
        assertThat(Numbers.unsigned("ffffffffffffffff", 16)).isEqualTo(-1);
        assertThatThrownBy(() -> Numbers.unsigned("-1", 16)).hasMessageContaining("ParseUint");
    }

    /** T114. */
    @Test
    void t114_wordsAreSplitAtBlanksOutsideOfQuotes() {
        assertThat(Words.split("put  key \"a\\nb c\" 'd \\n'")).containsExactly("put", "key", "a\nb c", "d \\n");
        assertThat(Words.split("put x'y z")).containsExactly("put", "x'y", "z");
        assertThatThrownBy(() -> Words.split("\"open x")).hasMessage("unterminated quote at column 1");
        assertThat(Words.split("  ")).isEmpty();
    }

    @Test
    void aPrefixEndsBeforeTheNextOne() {
        assertThat(Ranges.prefixEnd(ByteString.copyFromUtf8("pre/"))).isEqualTo(ByteString.copyFromUtf8("pre0"));
        assertThat(Ranges.prefixEnd(ByteString.copyFrom(new byte[] {'a', -1}))).isEqualTo(ByteString.copyFromUtf8("b"));
        assertThat(Ranges.prefixEnd(ByteString.copyFrom(new byte[] {-1}))).isEqualTo(Ranges.NO_END);
    }
}
