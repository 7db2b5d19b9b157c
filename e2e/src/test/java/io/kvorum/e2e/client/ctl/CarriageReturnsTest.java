package io.kvorum.e2e.client.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.server.Kvorum;
import java.io.ByteArrayInputStream;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Line endings and byte order marks in standard input. */
final class CarriageReturnsTest {
    @AutoClose
    private static final Kvorum SERVER = Kvorum.embedded().inMemory().port(0).start();

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\r\n", "\n"})
    void aScriptRunsWithAnyLineEnding(String end) {
        String script = "# comment\nput a \\\n  1\n\nget a # comment\nunknown\nget a\n";

        CtlResult result = run(script.replace("\n", end), "shell");

        assertThat(result.out()).isEqualTo("OK\na\n1\n");
        assertThat(result.error()).contains("line 6 failed");
    }

    @Test
    void aQuotedCarriageReturnIsPartOfTheValue() {
        assertThat(run("put b 'x\ry'\nget b\n", "shell").out()).isEqualTo("OK\nb\nx\ry\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\r\n", "\n"})
    void concatenatedScriptsMayEachHaveAByteOrderMark(String end) {
        String script = "\uFEFFput d 'x\n\uFEFFy'" + end + "\uFEFFget d" + end;

        assertThat(run(script, "shell").out()).isEqualTo("OK\nd\nx\n\uFEFFy\n");
    }

    @Test
    void commandsThatNeedLineFeedsNameTheCause() {
        assertThat(run("\rput c 1\r\r\r", "txn").error()).contains("CR-only line endings");
        assertThat(run("watch c\r", "watch", "-i").error()).contains("CR-only line endings");
        assertThat(run("\r\nput c 1\r", "txn").error()).contains("the input ended in the success requests");
    }

    private static CtlResult run(String input, String... arguments) {
        return CtlResult.run(
                Map.of(), new ByteArrayInputStream(input.getBytes(UTF_8)), SERVER.clientEndpoint(), arguments);
    }
}
