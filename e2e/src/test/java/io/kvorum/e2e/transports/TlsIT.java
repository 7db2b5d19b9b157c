package io.kvorum.e2e.transports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client port with certificates, as etcdctl and curl meet it. */
public class TlsIT {
    private final TestAuthority authority = new TestAuthority("authority");

    @TempDir
    private Path directory;

    private int port;
    private ServerProcess server;

    @BeforeEach
    void start() {
        authority.own().writeCertificate(file("ca.pem"));
        write("server", authority.issue("server", "127.0.0.1", "localhost"));
        write("alice", authority.issue("alice"));
        port = ServerProcess.freePort();
        startServer("--client-cert-auth");
    }

    private void startServer(String flag) {
        String url = "127.0.0.1:" + port;
        server = ServerProcess.in(directory);
        server.run(List.of(
                "--wal=memory",
                "--storage=memory",
                "--listen-client-urls=https://" + url + ",unixs://" + file("s.sock"),
                "--advertise-client-urls=https://" + url,
                "--listen-peer-urls=http://127.0.0.1:0",
                "--cert-file=" + file("server.pem"),
                "--key-file=" + file("server-key.pem"),
                "--trusted-ca-file=" + file("ca.pem"),
                "--client-crl-file=" + authority.revoke(file("revoked.crl")),
                flag,
                "--enable-v2"));
        server.awaitServing();
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private void write(String name, IssuedCertificate issued) {
        issued.writeCertificate(file(name + ".pem"));
        issued.writeKey(file(name + "-key.pem"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Output and errors of a program, and how it ended. */
    private record Ended(int status, String output) {}

    private Ended run(String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Programs.require(program).toString()));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(90, TimeUnit.SECONDS))
                    .as(command + " ends")
                    .isTrue();
            return new Ended(process.exitValue(), output);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    private Ended etcdctl(String user, String... arguments) {
        return etcdctlWithin(List.of("--dial-timeout=60s", "--command-timeout=60s"), user, arguments);
    }

    /** After a rejected handshake, etcdctl reconnects until its timeout expires, so the timeout is short. */
    private Ended rejectedGet(String user) {
        return etcdctlWithin(List.of("--command-timeout=3s"), user, "get", "foo");
    }

    private Ended etcdctlWithin(List<String> timeouts, String user, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--endpoints=https://127.0.0.1:" + port, "--cacert=ca.pem"));
        all.addAll(timeouts);
        if (!user.isEmpty()) {
            all.addAll(List.of("--cert=" + user + ".pem", "--key=" + user + "-key.pem"));
        }
        all.addAll(List.of(arguments));
        return run("etcdctl", all.toArray(String[]::new));
    }

    private Ended curl(String... arguments) {
        List<String> all = new ArrayList<>(List.of(
                "--silent", "--show-error", "--cacert", "ca.pem", "--cert", "alice.pem", "--key", "alice-key.pem"));
        all.addAll(List.of(arguments));
        return run("curl", all.toArray(String[]::new));
    }

    @Test
    void s171_etcdctlNeedsACertificateOfTheAuthority() {
        assertThat(etcdctl("alice", "put", "foo", "bar")).isEqualTo(new Ended(0, "OK\n"));
        assertThat(rejectedGet("").status()).isNotZero();
        write("mallory", new TestAuthority("other").issue("mallory"));
        assertThat(rejectedGet("mallory").status()).isNotZero();
    }

    @Test
    @Tag("smoke")
    void aClientWithACertificateIsServed() {
        TlsOptions tls = TlsOptions.usual()
                .withAuthorities(file("ca.pem"))
                .withCertificate(file("alice.pem"), file("alice-key.pem"));
        try (EtcdClient client = EtcdClient.to(List.of("https://127.0.0.1:" + port))
                .tls(tls)
                .timeout(Duration.ofSeconds(90))
                .build()) {
            client.put("foo", "bar");
            assertThat(client.get("foo")).contains("bar");
        }
    }

    @Test
    void h2_curlIsServedByHttp2AndHttp11AndThroughASocketOfTheFileSystem() {
        String url = "https://127.0.0.1:" + port;
        String version = "{\"etcdserver\":\"3.7.1\",\"etcdcluster\":\"3.7.0\",\"storage\":\"3.7.0\"}";
        assertThat(curl("--write-out", " %{http_version}", url + "/version").output())
                .isEqualTo(version + " 2");
        assertThat(curl("--http1.1", "--write-out", " %{http_version}", url + "/version")
                        .output())
                .isEqualTo(version + " 1.1");
        assertThat(curl("--data", "{\"key\": \"Zm9v\"}", url + "/v3/kv/range").output())
                .startsWith("{\"header\":");
        assertThat(curl("--unix-socket", "s.sock", "https://localhost/version").output())
                .isEqualTo(version);
    }

    /** What the certificate says counts for gRPC, and for the keys of the v2 API. */
    @Test
    void h71h72_theGatewayTakesNobodyForTheNameInHisCertificate() {
        for (String command : List.of("user add root:secret", "user grant-role root root", "auth enable")) {
            assertThat(etcdctl("alice", command.split(" ")).status())
                    .as(command)
                    .isZero();
        }
        String url = "https://127.0.0.1:" + port;
        assertThat(curl("--write-out", "%{http_code}", "--data", "{}", url + "/v3/kv/range")
                        .output())
                .isEqualTo("CommonName of client sending a request against gateway will be ignored and not used as"
                        + " expected\n400");
        for (String page : List.of("health", "livez", "readyz", "metrics", "version", "debug/vars")) {
            assertThat(curl("--output", "page", "--write-out", "%{http_code}", url + "/" + page)
                            .output())
                    .as(page)
                    .isEqualTo("200");
        }
        assertThat(curl(url + "/v2/keys/").output()).contains("root must set up the users of the v2 API");
        assertThat(etcdctl("alice", "--user=root:secret", "user", "add", "alice", "--no-password")
                        .status())
                .isZero();
        assertThat(etcdctl("alice", "--user=root:secret", "user", "grant-role", "alice", "root")
                        .status())
                .isZero();
        assertThat(curl(url + "/v2/keys/").output()).startsWith("{\"action\":\"get\"");
    }

    @Test
    void h71_withATrustedCaAloneTheGatewayAcceptsACommonNameAndIgnoresIt() {
        server.close();
        startServer("--data-dir=second");
        for (String command : List.of(
                "user add root:secret",
                "user add alice:a",
                "user grant-role root root",
                "user grant-role alice root",
                "auth enable")) {
            assertThat(etcdctl("alice", command.split(" ")).status())
                    .as(command)
                    .isZero();
        }
        String url = "https://127.0.0.1:" + port + "/v3/";

        assertThat(curl("--data", "{\"name\": \"root\", \"password\": \"secret\"}", url + "auth/authenticate")
                        .output())
                .contains("\"token\":");
        assertThat(curl("--data", "{\"key\": \"YQ==\"}", url + "kv/range").output())
                .contains("user name is empty");
        assertThat(curl(url.replace("/v3/", "/v2/keys/")).output()).contains("Insufficient credentials");
    }

    @Test
    @Tag("deep")
    void v181_theV2ApiBelievesACertificateIfNobodyLogsIn() {
        String users = "https://127.0.0.1:" + port + "/v2/auth/users";
        curl("--request", "PUT", "--data", "{\"user\":\"root\",\"password\":\"secret\"}", users + "/root");
        curl(
                "--request",
                "PUT",
                "--data",
                "{\"user\":\"alice\",\"password\":\"apw\",\"roles\":[\"root\"]}",
                users + "/alice");
        curl("--request", "PUT", users.replace("users", "enable"));
        assertThat(curl(users).output()).startsWith("{\"users\":[{\"user\":\"alice\"");
        assertThat(curl("--user", "alice:wrong", users).output())
                .isEqualTo("{\"message\":\"Insufficient credentials\"}");
    }

    @Test
    void c22_c23_filesAreReadAgainWithoutARestart() {
        IssuedCertificate lost = authority.issue("lost");
        write("lost", lost);
        assertThat(etcdctl("lost", "get", "foo").status()).isZero();
        authority.revoke(file("revoked.crl"), lost);
        assertThat(rejectedGet("lost").status()).isNotZero();
        assertThat(server.log())
                .contains("rejected connection on client endpoint")
                .contains("revoked");

        TestAuthority next = new TestAuthority("next authority");
        next.own().writeCertificate(file("ca.pem"));
        write("server", next.issue("server", "127.0.0.1"));
        write("bob", next.issue("bob"));
        assertThat(etcdctl("bob", "get", "foo").status())
                .as("the authority was replaced as well")
                .isZero();
        assertThat(rejectedGet("alice").status()).isNotZero();
    }

    @Test
    @Tag("deep")
    void c72_theDiscoveryServiceIsReachedByTls() throws IOException {
        assertThat(etcdctl("alice", "put", "/_etcd/registry/mine/_config/size", "1"))
                .isEqualTo(new Ended(0, "OK\n"));
        String client = "http://127.0.0.1:" + ServerProcess.freePort();
        String peer = "http://127.0.0.1:" + ServerProcess.freePort();
        try (ServerProcess founder = ServerProcess.in(Files.createDirectory(file("founder")))) {
            founder.run(List.of(
                    "--wal=memory",
                    "--storage=memory",
                    "--listen-client-urls=" + client,
                    "--advertise-client-urls=" + client,
                    "--listen-peer-urls=" + peer,
                    "--initial-advertise-peer-urls=" + peer,
                    "--discovery-token=mine",
                    "--discovery-endpoints=https://127.0.0.1:" + port,
                    "--discovery-cacert=" + file("ca.pem"),
                    "--discovery-cert=" + file("alice.pem"),
                    "--discovery-key=" + file("alice-key.pem")));
            founder.awaitServing();
        }
        assertThat(etcdctl("alice", "get", "--prefix", "--print-value-only", "/_etcd/registry/mine/members/")
                        .output())
                .isEqualTo("default=" + peer + "\n");
    }
}
