package io.kvorum.tokenlogin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RoleMappingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "*=reader",
                "dev-*=writer",
                "a=reader;b=writer",
                "a=reader b=writer",
                "a=reader\nb=writer",
                "'a b'=reader",
                "a=>reader",
                "a=reader writer",
                "a=[reader]",
                "a\u00a0=reader"
            })
    void aMappingThatIsProbablyMistypedCausesAWarning(String text) {
        assertThat(RoleMappings.parse(text)).hasSize(1);
        assertThat(RoleMappings.warnings(text)).singleElement().asString().contains("the literal claim value");
    }

    @Test
    void ordinaryAndQuotedValuesCauseNone() {
        assertThat(RoleMappings.warnings("Domain Admins = root,\n\"CN=a,DC=*\"=writer, system:a/b@c.d=reader"))
                .isEmpty();
    }
}
