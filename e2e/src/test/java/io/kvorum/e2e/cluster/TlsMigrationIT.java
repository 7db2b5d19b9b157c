package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Judgement;
import io.kvorum.e2e.fixtures.Load;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster whose members talk in plain text moves to TLS, and later to certificates of another authority, one member at a time,
 * while clients write, read and watch. docs/security.md tells the same steps.
 */
@Tag("deep")
final class TlsMigrationIT {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path directory;

    private Path authorities;

    @Test
    void aClusterMovesToTlsAndToNewCertificatesUnderLoad() throws IOException {
        TestAuthority first = new TestAuthority("first authority");
        authorities = first.own().writeCertificate(directory.resolve("ca.pem"));
        try (TestCluster cluster = Clusters.start(directory, 3);
                Load load = new Load(cluster, 1)) {
            Judgement judgement = new Judgement(cluster, load);
            load.awaitProgress("in plain text");
            for (TestMember member : cluster.members()) {
                certify(member, first);
                restart(cluster, member, load, "http", "http,https");
            }
            for (TestMember member : cluster.members()) {
                tellItsUrl(cluster, member, secure(member.peerUrl()));
                load.awaitProgress("after " + member.name() + " is reached by TLS");
            }
            for (TestMember member : cluster.members()) {
                restart(cluster, member, load, "https", "https");
            }
            judgement.pass();

            TestAuthority second = new TestAuthority("second authority");
            String old = Files.readString(authorities);
            second.own().writeCertificate(authorities);
            Files.writeString(authorities, Files.readString(authorities) + old);
            for (TestMember member : cluster.members()) {
                certify(member, second);
                load.awaitProgress("after " + member.name() + " has a new certificate");
            }
            second.own().writeCertificate(authorities);
            for (TestMember member : cluster.members()) {
                restart(cluster, member, load, "https", "https");
                assertThat(member.log()).doesNotContain("rejected connection");
            }
            judgement.passFinally();
        }
    }

    private Path file(TestMember member, String suffix) {
        return directory.resolve(member.name() + suffix);
    }

    private void certify(TestMember member, TestAuthority authority) {
        IssuedCertificate issued = authority.issue(member.name(), HOST);
        issued.writeCertificate(file(member, ".pem"));
        issued.writeKey(file(member, "-key.pem"));
    }

    /** Stops a member in order, and starts it again with other schemes at the same port. */
    private void restart(TestCluster cluster, TestMember member, Load load, String advertised, String listening) {
        List<String> urls = new ArrayList<>();
        for (String scheme : listening.split(",")) {
            urls.add(member.listenPeerUrl().replace("http:", scheme + ":"));
        }
        member.process().stop();
        member.launch(
                "--listen-peer-urls=" + String.join(",", urls),
                "--initial-advertise-peer-urls=" + member.peerUrl().replace("http:", advertised + ":"),
                "--peer-trusted-ca-file=" + authorities,
                "--peer-cert-file=" + file(member, ".pem"),
                "--peer-key-file=" + file(member, "-key.pem"));
        member.awaitReady();
        load.awaitProgress("after " + member.name() + " listens at " + urls);
    }

    private static String secure(String url) {
        return url.replace("http:", "https:");
    }

    private static void tellItsUrl(TestCluster cluster, TestMember member, String url) {
        TestMember asked = cluster.leader();
        Member known =
                Clusters.client(asked)
                        .cluster()
                        .memberList(MemberListRequest.getDefaultInstance())
                        .getMembersList()
                        .stream()
                        .filter(one -> one.getName().equals(member.name()))
                        .findFirst()
                        .orElseThrow();
        Clusters.client(asked)
                .cluster()
                .memberUpdate(MemberUpdateRequest.newBuilder()
                        .setID(known.getID())
                        .addPeerURLs(url)
                        .build());
    }
}
