package io.kvorum.benchmarks.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.LoadUser;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line with {@code --endpoints}. */
@Tag("slow")
final class RunningClusterTest {
    private final StringWriter printed = new StringWriter();

    @TempDir
    private Path directory;

    private static Kvorum.Builder member() {
        return Kvorum.embedded().inMemory().port(0);
    }

    private int run(String endpoint, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of("--endpoints=" + endpoint, "--output=" + directory.resolve("out")));
        arguments.addAll(List.of(options));
        PrintWriter writer = new PrintWriter(printed);
        return KubernetesBenchmark.execute(writer, writer, arguments.toArray(String[]::new));
    }

    private static RangeResponse everything(Kvorum member, long revision) {
        ByteString all = ByteString.copyFrom(new byte[1]);
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(all)
                .setRangeEnd(all)
                .setRevision(revision)
                .build();
        try (LoadConnections connection = new LoadConnections(address(member), 1)) {
            return new BlockingClient(connection.of(0), 60).range(request);
        }
    }

    private static ClientAddress address(Kvorum member) {
        return new ClientAddress(URI.create(member.clientEndpoint()).getPort(), false, Optional.empty());
    }

    @Test
    void otherKeysAndTheirHistoryStayAndTheRunsKeysAreDeleted() throws Exception {
        try (Kvorum member = member().start()) {
            member.client().put("/kvorum-benchmark/other", "old");
            member.client().put("/kvorum-benchmark/other", "new");
            int exit = run(member.clientEndpoint(), "--nodes=5", "--seconds=0.2", "--compaction-interval=0.01");
            assertThat(exit).as(printed.toString()).isZero();
            assertThat(printed.toString()).contains("| compactions | 0 |", "every watcher saw every revision");
            assertThat(everything(member, 0).getKvsList())
                    .extracting(kv -> kv.getValue().toStringUtf8())
                    .containsExactly("new");
            assertThat(everything(member, 2).getKvs(0).getValue().toStringUtf8())
                    .isEqualTo("old");
        }
    }

    @Test
    void aMemberOnAUnixSocketIsMeasured() throws Exception {
        String url = "unix://" + directory.resolve("s");
        try (Kvorum unused = member().setting("listen-client-urls", "http://127.0.0.1:0," + url)
                .setting("advertise-client-urls", "http://127.0.0.1:0")
                .start()) {
            assertThat(run(url, "--nodes=5", "--seconds=0.2"))
                    .as(printed.toString())
                    .isZero();
        }
    }

    @Test
    void aRunThatDoesNotFitTheQuotaWritesNothing() throws Exception {
        try (Kvorum member = member().setting("quota-backend-bytes", "10000000").start()) {
            assertThat(run(member.clientEndpoint(), "--nodes=100")).isEqualTo(1);
            assertThat(printed.toString()).contains("more than 75 % of its quota");
            assertThat(everything(member, 0).getHeader().getRevision()).isEqualTo(1);
        }
    }

    @Test
    void aRunStopsBeforeTheClusterReachesItsQuota() throws Exception {
        try (Kvorum member = member().setting("quota-backend-bytes", "4000000").start()) {
            assertThat(run(member.clientEndpoint(), "--nodes=1", "--seconds=600"))
                    .isEqualTo(1);
            assertThat(printed.toString()).contains(WriteLog.QUOTA_REMEDY);
            assertThat(everything(member, 0).getKvsList()).isEmpty();
            member.client().put("/other", "is still writable");
        }
    }

    @Test
    void aUserLogsIn() {
        try (Kvorum member = member().setting("bcrypt-cost", "4").start()) {
            LoadUser.switchOn(address(member));
            assertThat(run(member.clientEndpoint(), "--nodes=1", "--seconds=0.1", "--user=load:incorrect"))
                    .isEqualTo(1);
            assertThat(printed.toString()).contains("authentication failed").doesNotContain("incorrect");
            int exit = run(member.clientEndpoint(), "--nodes=1", "--seconds=0.1", "--user=load:load");
            assertThat(exit).as(printed.toString()).isZero();
        }
    }

    @Test
    void theServersCertificateIsVerifiedAndTheClientsIsPresented() {
        TestAuthority authority = new TestAuthority("ca");
        IssuedCertificate issued = authority.issue("member", "127.0.0.1");
        String ca =
                authority.own().writeCertificate(directory.resolve("ca.crt")).toString();
        String certificate =
                issued.writeCertificate(directory.resolve("member.crt")).toString();
        String key = issued.writeKey(directory.resolve("member.key")).toString();
        try (Kvorum member = Kvorum.embedded()
                .inMemory()
                .setting("listen-client-urls", "https://127.0.0.1:0")
                .setting("advertise-client-urls", "https://127.0.0.1:0")
                .setting("cert-file", certificate)
                .setting("key-file", key)
                .setting("trusted-ca-file", ca)
                .setting("client-cert-auth", "true")
                .start()) {
            String endpoint = member.clientEndpoint();
            assertThat(run(endpoint, "--nodes=1", "--seconds=0.1", "--cert=" + certificate, "--key=" + key))
                    .isEqualTo(1);
            int exit = run(
                    endpoint, "--nodes=1", "--seconds=0.1", "--cert=" + certificate, "--key=" + key, "--cacert=" + ca);
            assertThat(exit).as(printed.toString()).isZero();
        }
    }

    @Test
    void invalidOptionsAreRejected() {
        try (Kvorum member = member().start()) {
            Map.of(
                            "--nodes=0", "--nodes must be",
                            "--write-rate=0", "--write-rate must be",
                            "--together", "--together needs --write-rate",
                            "--catch-up", "cannot be used with --endpoints",
                            "--etcd=etcd", "use either --endpoints",
                            "--key=client.key", "use --cert and --key together",
                            "--endpoints=ftp://127.0.0.1:1", "use http://HOST:PORT")
                    .forEach((option, message) -> {
                        assertThat(run(member.clientEndpoint(), option)).isEqualTo(2);
                        assertThat(printed.toString()).contains(message);
                    });
        }
    }
}
