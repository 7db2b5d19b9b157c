package io.kvorum.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passwords that are piped from a file, however it was saved. */
final class PasswordsTest {
    @ParameterizedTest
    @ValueSource(strings = {"pässword", "pässword\n", "pässword\r\n", "\uFEFFpässword\r\n"})
    void theLineEndingAndTheByteOrderMarkAreNotPartOfIt(String saved) {
        assertThat(read(saved, StandardCharsets.UTF_8)).isEqualTo("pässword");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16IsRejectedByName(String charset) {
        assertThatThrownBy(() -> read("\uFEFFpassword\r\n", Charset.forName(charset)))
                .hasMessageContaining("UTF-16");
    }

    private static String read(String saved, Charset charset) {
        return Passwords.readLine(new ByteArrayInputStream(saved.getBytes(charset)));
    }
}
