package io.kvorum.e2e.client.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that reads standard input uses all of it, or fails before it writes. */
final class WholeInputTest {
    private static final Map<String, String> V2 = Map.of("ETCDCTL_API", "2");

    @AutoClose
    private static final Kvorum SERVER = start();

    private static Kvorum start() {
        return Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("enable-v2", "true")
                .setting("bcrypt-cost", "4")
                .start();
    }

    @BeforeEach
    void openTheDoor() {
        SERVER.client().put("door", "open");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\nput door closed for lunch\n\n\n",
                "\nput door \"closed\n\n\n",
                "\nput door closed\nget a b c\n\n\n",
                "value(\"door\") = \"open\" && value(\"b\") = \"9\"\n\nput door closed\n\n\n",
                "\nput door closed\n\n\nput window closed\n",
                "\nput door closed\n\n\n\n \nput window closed",
                "\nput door closed",
                "\nput door closed\n"
            })
    void aTransactionWithUnusedOrMissingTextIsRefused(String input) {
        for (String interactive : List.of("false", "true")) {
            assertThat(run(input, "txn", "--interactive=" + interactive).status())
                    .isIn(3, 128);
            assertThat(door()).isEqualTo("open");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\nput door \"closed for lunch\"\n\n\n\n \r\n",
                "value(\"door\") = \"open\" # a comment\n\nput door 'closed for lunch'\n\n\n",
                "\nput door 'closed for lunch'\n\n",
                "value(\"door\") = \"ajar\"\n\n\nput door 'closed for lunch'\n",
                "value(\"door\") = \"ajar\"\n\n\nput door 'closed for lunch'"
            })
    void aCompleteTransactionRunsWithOrWithoutItsFinalNewline(String input) {
        assertThat(run(input, "txn").error()).isEmpty();
        assertThat(door()).isEqualTo("closed for lunch");
    }

    @Test
    void aPutWithoutAValueDoesNotTakeTheRestOfALongTransaction() {
        assertThat(run("\nput door\n\n\n" + "\n".repeat(20_000), "txn").status())
                .isEqualTo(128);
        assertThat(door()).isEqualTo("open");
    }

    @Test
    void aTransactionRunsAlthoughItsInputStaysOpen() throws IOException {
        try (PipedOutputStream pipe = new PipedOutputStream()) {
            PipedInputStream in = new PipedInputStream(pipe);
            pipe.write("\nput door closed\n\n\n".getBytes(UTF_8));

            assertThat(CtlResult.run(Map.of(), in, SERVER.clientEndpoint(), "txn")
                            .out())
                    .startsWith("SUCCESS");
        }
    }

    @Test
    void aFileIsNotIgnoredWithTheValue() {
        assertThat(run("closed", "put", "door", "--ignore-value", "--from-file=-")
                        .status())
                .isEqualTo(128);
    }

    @Test
    void aPipedPasswordIsItsWholeLine() {
        String password = " correct horse battery staple ";
        try (Kvorum server = start()) {
            String url = server.clientEndpoint();
            CtlResult.run(Map.of(), piped(password + "\r\n\n"), url, "user", "add", "root", "--interactive=false");
            CtlResult.run(url, "auth", "enable");

            assertThat(CtlResult.run(url, "--user=root:correct", "user", "list").status())
                    .isEqualTo(2);
            // The new password comes before that of the login.
            String[] change = {"--user=root", "user", "passwd", "root", "--interactive=false"};
            assertThat(CtlResult.run(Map.of(), piped("a b\n" + password + "\n"), url, change)
                            .error())
                    .isEmpty();
            assertThat(CtlResult.run(url, "--user=root:a b", "user", "list").out())
                    .isEqualTo("root\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n", "\nsecret\n", "first line\nsecond line\n"})
    void aNewPasswordIsOneLineThatIsNotEmpty(String input) {
        run("", "user", "add", "ann:secret");

        assertThat(List.of(
                        run(input, "user", "add", "bob", "--interactive=false"),
                        run(input, "user", "passwd", "ann", "--interactive=false"),
                        run(input, "user", "add", "bob:"),
                        v2(input, "user", "add", "bob"),
                        v2(input, "user", "add", "bob:")))
                .allSatisfy(result -> {
                    assertThat(result.error()).containsPattern("empty password|one line");
                    assertThat(result.status()).isNotZero();
                });
        assertThat(run("", "user", "list").out()).doesNotContain("bob");
    }

    @Test
    void aNewPasswordMayBeRepeatedOrExplicitlyAbsent() {
        assertThat(run("secret\nsecret\n", "user", "add", "carol", "--interactive=false")
                        .error())
                .isEmpty();
        assertThat(run("", "user", "add", "dave", "--no-password").error()).isEmpty();
    }

    @Test
    void anEndKeyAfterAnEmptyKeyIsPartOfThePermission() {
        run("", "role", "add", "early");
        run("", "role", "grant-permission", "early", "read", "", "m");

        assertThat(run("", "role", "get", "early").out()).contains(", m)");
    }

    @Test
    void aV2SwitchTakesEverySpellingOfABoolean() {
        v2("", "set", "/tree/branch/leaf", "green");

        assertThat(v2("", "ls", "--recursive=1", "/tree").out()).contains("leaf");
        assertThat(v2("", "ls", "--recursive=0", "/tree").out()).isEqualTo("/tree/branch\n");
        assertThat(v2("", "ls", "--recursive=yes", "/tree").status()).isOne();
    }

    @Test
    void aV2ConditionThatCannotBeSentIsRefused() {
        v2("", "set", "/guarded", "old");

        assertThat(List.of(
                        v2("", "set", "--swap-with-value", "", "/guarded", "new"),
                        v2("", "set", "--swap-with-index=-1", "/guarded", "new"),
                        v2("", "rm", "--with-value=", "/guarded"),
                        v2("", "rm", "--with-index=-1", "/guarded")))
                .allSatisfy(result -> {
                    assertThat(result.error()).contains("with-", "must not be");
                    assertThat(result.status()).isOne();
                });
        assertThat(v2("", "set", "--swap-with-value=old", "--swap-with-index=0", "/guarded", "new")
                        .out())
                .isEqualTo("new\n");
    }

    @Test
    void aV2ProgramMayFollowTwoDashes(@TempDir Path directory) {
        v2("", "set", "/watched", "1");
        v2("", "set", "/watched", "2");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        List<String> arguments = List.of(
                "--no-sync",
                "--endpoints",
                SERVER.clientEndpoint(),
                "exec-watch",
                "--after-index=1",
                "/watched",
                "--",
                "echo",
                "ran");
        RunningCommand command = new RunningCommand(arguments, V2, directory, piped(""), printed, printed, List.of());

        Await.until(() -> "output", () -> printed.size() > 0);
        command.abandon();

        assertThat(printed.toString(UTF_8)).startsWith("ran\n");
    }

    private static String door() {
        return run("", "get", "door", "--print-value-only").out().strip();
    }

    private static CtlResult run(String input, String... arguments) {
        return CtlResult.run(Map.of(), piped(input), SERVER.clientEndpoint(), arguments);
    }

    private static CtlResult v2(String input, String... arguments) {
        String[] all =
                Stream.concat(Stream.of("--no-sync"), Stream.of(arguments)).toArray(String[]::new);
        return CtlResult.run(V2, piped(input), SERVER.clientEndpoint(), all);
    }

    private static ByteArrayInputStream piped(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }
}
