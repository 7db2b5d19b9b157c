package io.kvorum.e2e.client.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.cli.text.Text;
import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.testing.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Scripts, passwords, tokens and file names as editors and shells produce them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SavedInputIT {
    private static final String ANN = "--user=ann:secret";
    private static final Map<String, String> V2 = Map.of("ETCDCTL_API", "2");
    private static final String LATIN_1 = Text.of("café".getBytes(ISO_8859_1));

    private final TestCluster cluster =
            TestCluster.of(1).user("ann", "secret", "ann/").start();
    private final String endpoint = cluster.member(1).endpoint();

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void aPasswordThatWasReadAsPartOfTheValueIsExplained() {
        CtlResult result = run(piped("secret\nvalue\n"), "--user=ann", "put", "ann/both");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.error()).contains("no password was read", "ETCDCTL_PASSWORD");
    }

    @Test
    void aTokenMayHaveTheLineEndingAndByteOrderMarkOfItsFile() {
        String token;
        try (EtcdClient client = EtcdClient.of(endpoint)) {
            token = client.auth()
                    .authenticate(AuthenticateRequest.newBuilder()
                            .setName("ann")
                            .setPassword("secret")
                            .build())
                    .getToken();
        }
        for (String saved : List.of(token + "\r", "\uFEFF" + token + "\r\n")) {
            assertThat(CtlResult.run(endpoint, "--auth-jwt-token=" + saved, "get", "ann/k")
                            .error())
                    .isEmpty();
        }
    }

    @Test
    void scriptsAndTransactionsMayStartWithAByteOrderMark() {
        assertThat(run(piped("\uFEFFput ann/k v\r\n"), ANN, "shell").out()).isEqualTo("OK\n");
        assertThat(run(piped("\uFEFF\r\nput ann/k v\r\n\r\n\r\n"), ANN, "txn").out())
                .startsWith("SUCCESS");
        assertThat(run(new ByteArrayInputStream("\uFEFFget k\r\n".getBytes(UTF_16LE)), ANN, "shell")
                        .error())
                .contains("UTF-16");
    }

    @Test
    void aBackslashBeforeCrlfContinuesTheLine() {
        String script = "put ann/crlf \\\r\n  a\\\r\nb\"c\\\r\nd\"'\r\n'\r\nget ann/crlf\r\n";
        assertThat(run(piped(script), ANN, "shell").out()).isEqualTo("OK\nann/crlf\nabcd\r\n\n");
    }

    @Test
    void aValueAfterTwoDashesDoesNotOverrideAFlagOfTheShell() {
        assertThat(run(piped("put ann/k -- -word\n"), ANN, "--write-out=json", "shell")
                        .out())
                .startsWith("{\"header\"");
    }

    @Test
    void aReadErrorFailsTheScript() throws IOException {
        CtlResult result = run(new SequenceInputStream(piped("put ann/k v\nput ann/k cut"), closed()), ANN, "shell");
        assertThat(result.status()).isEqualTo(3);
        assertThat(result.out()).isEqualTo("OK\n");
        assertThat(result.error()).contains("cannot read standard input");
    }

    @Test
    void aReadErrorIsNotAnEmptyV2Password() throws IOException {
        assertThat(CtlResult.run(V2, closed(), endpoint, "--no-sync", "user", "add", "bob")
                        .error())
                .contains("failed to ask password");
    }

    @Test
    void aPipedV2PasswordIsUtf8WithoutItsByteOrderMarkAndLineEnding() {
        try (TestCluster v2 = TestCluster.of(1).setting("enable-v2", "true").start()) {
            String url = v2.member(1).endpoint();
            CtlResult.run(V2, piped("\uFEFFcafé\r\n"), url, "--no-sync", "user", "add", "root");
            assertThat(CtlResult.run(V2, piped(""), url, "--no-sync", "auth", "enable")
                            .status())
                    .isZero();
            assertThat(CtlResult.run(V2, piped(""), url, "--no-sync", "--username=root:café", "user", "list")
                            .out())
                    .isEqualTo("root\n");
        }
    }

    @Test
    void inputThatHoldsTheCommandsIsNeitherAnEmptyValueNorAnEmptyPassword() {
        for (String line : List.of("put ann/empty --from-file=-", "user add bob --interactive=false")) {
            assertThat(run(piped(line), ANN, "shell").error()).contains("the shell reads its commands from it");
        }
        assertThat(run(piped("\nput ann/empty --from-file=-\n\n\n"), ANN, "txn").status())
                .isEqualTo(3);
        assertThat(CtlResult.run(endpoint, ANN, "get", "ann/empty").out()).isEmpty();
    }

    @Test
    void latin1IsNamedAsTheCause() {
        assertThat(List.of(
                        CtlResult.run(endpoint, "--cacert=" + LATIN_1, "get", "k"),
                        CtlResult.run(endpoint, "--cacert=" + LATIN_1, "endpoint", "health"),
                        CtlResult.run(endpoint, "--cacert=" + LATIN_1, "top", "--once"),
                        CtlResult.run("unix://" + LATIN_1, "get", "k"),
                        CtlResult.run(V2, piped(""), endpoint, "--ca-file=" + LATIN_1, "get", "k"),
                        CtlResult.run(endpoint, "user", "add", "bob:" + LATIN_1),
                        run(
                                new ByteArrayInputStream(Text.bytes(LATIN_1)),
                                "user",
                                "passwd",
                                "ann",
                                "--interactive=false")))
                .allSatisfy(result -> assertThat(result.error()).contains("valid UTF-8"));
    }

    @Test
    void aNewPasswordInUtf16IsRejectedWithoutAByteOrderMarkToo() {
        InputStream in = new ByteArrayInputStream("secret\r\n".getBytes(UTF_16LE));
        assertThat(run(in, "user", "add", "bob", "--interactive=false").error()).contains("UTF-16");
    }

    private CtlResult run(InputStream in, String... arguments) {
        return CtlResult.run(Map.of(), in, endpoint, arguments);
    }

    private static InputStream piped(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    private static InputStream closed() throws IOException {
        InputStream in = InputStream.nullInputStream();
        in.close();
        return in;
    }
}
