package io.kvorum.server.config.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

final class FormerTextTest {
    static String[] texts() {
        return """
            7 007 08 09 0 00 -0 +5 -12 1_000 0_7 0x10 0xFf -0x1_0 0x 0o17 0b11 0b2 123456789012345678901234567890
            1.0 1.50 1. .5 -.5 1e3 12e4 1e-3 1.5E+2 1_0.2_5 1e30 1.2.3 10.0.0.1 .inf -.INF .nan
            yes Yes yEs on OFF no n y True FALSE true m1 1a e3""".split("\\s+");
    }

    @ParameterizedTest
    @MethodSource("texts")
    void aTextIsReadAsByTheLibraryOfEarlyReleases(String text) {
        Object former = new Yaml().load(text);
        boolean whole = former instanceof Double number && number == number.longValue();

        assertThat(FormerText.of(text))
                .isEqualTo(String.valueOf(whole ? (Object) ((Double) former).longValue() : former));
    }
}
