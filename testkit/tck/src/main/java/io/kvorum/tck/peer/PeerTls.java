package io.kvorum.tck.peer;

import static io.kvorum.tck.peer.PeerCluster.SHORT;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.peer.PeerChannel.Urgency;
import io.kvorum.spi.tls.TlsCredentials;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Members with {@code https} URLs and certificates (PEER-20). */
final class PeerTls {
    private static final String RULE = "PEER-20";
    private final TestAuthority authority = new TestAuthority("cluster");
    private final PeerCluster cluster;
    private final String host;

    PeerTls(PeerCluster cluster) {
        this.cluster = cluster;
        this.host = URI.create(cluster.contract.listenUrl(1)).getHost().replaceAll("[\\[\\]]", "");
    }

    void check() throws GeneralSecurityException, IOException {
        TlsCredentials trusted = credentials(authority.issue("member", host));
        TestMember one = member(1, new AtomicReference<>(trusted));
        TestMember two = member(2, new AtomicReference<>(trusted));
        boolean ownSecurity = cluster.factory.securesPeers();
        try {
            cluster.start(one, two);
        } catch (ComponentException refusal) {
            assumeTrue(false, "not applicable: the transport refuses https URLs: " + refusal.getMessage());
        }
        cluster.phase = "with TLS: ";
        cluster.connect("", one, two);
        cluster.require(
                ownSecurity || one.tookServerIdentity || two.tookServerIdentity,
                RULE,
                "the transport connected without taking serverIdentity");
        for (int number : two.numbers) {
            cluster.require(
                    !two.relay.hasCarried(new Payload(number, 32).body().toByteArray()),
                    RULE,
                    "the relay read a message in plain text");
        }
        two.relay.scramble();
        new PeerTraffic(cluster, one, two).exchange(one, two);
        checkSilentClient(one, trusted);
        if (!ownSecurity) {
            checkVerification(one, trusted);
        }
        cluster.verify();
    }

    private void checkSilentClient(TestMember one, TlsCredentials trusted) throws IOException {
        TestMember patient = member(6, new AtomicReference<>(trusted));
        patient.electionTimeout = PeerCluster.LONG;
        patient.start();
        Stream.of(one, patient)
                .forEach(member -> member.transport.setPeers(PeerCluster.membership(List.of(one, patient))));
        try (Socket silent =
                new Socket(host, URI.create(patient.listenUrls.get(0)).getPort())) {
            patient.relay.cutAll();
            cluster.recommend(
                    cluster.holdsSoon(cluster.reaches(one, patient, "raft", Urgency.BULK)),
                    "PEER-24",
                    "no message arrived while a client that sends nothing was connected from port "
                            + silent.getLocalPort());
        }
        patient.transport.close();
    }

    private void checkVerification(TestMember one, TlsCredentials trusted)
            throws GeneralSecurityException, IOException {
        var current = new AtomicReference<>(credentials(new TestAuthority("other").issue("intruder", host)));
        TestMember intruder = member(3, current).start();
        Stream.of(one, intruder)
                .forEach(member -> member.transport.setPeers(PeerCluster.membership(List.of(one, intruder))));
        int received = one.numbers.size();
        List<TestCall> incoming = List.of(
                cluster.call(intruder, one.url, "members", SHORT),
                cluster.call(intruder, one, 32, SHORT).respond());
        List<TestCall> outgoing = List.of(
                cluster.call(one, intruder.url, "members", SHORT),
                cluster.call(one, intruder, 32, SHORT).respond());
        TestCall plain =
                cluster.call(cluster.nonMember(4).create(), one.url.replace("https:", "http:"), "members", SHORT);
        var in = cluster.reaches(intruder, one, "raft", Urgency.BULK);
        var out = cluster.reaches(one, intruder, "raft", Urgency.BULK);
        cluster.holdsWithin(1_000, () -> in.getAsBoolean() || out.getAsBoolean());
        cluster.require(
                outgoing.stream().allMatch(PeerTls::isRejected) && intruder.numbers.isEmpty(),
                RULE,
                "a member sent data to a server whose certificate is from an unknown CA");
        cluster.require(
                incoming.stream().allMatch(PeerTls::isRejected) && one.numbers.size() == received,
                RULE,
                "a member accepted a client without a certificate from its CA");
        cluster.require(isRejected(plain), RULE, "a member accepted a plain-text call on its https port");

        cluster.phase = "after TlsIdentity.current() has changed to a trusted certificate: ";
        current.set(trusted);
        cluster.connect(RULE, intruder, one);
        cluster.connect(RULE, one, intruder);
        cluster.phase = "with TLS: ";
        TestMember misnamed = member(5, new AtomicReference<>(credentials(authority.issue("member", "other.invalid"))))
                .start();
        cluster.recommend(
                isRejected(cluster.call(one, misnamed.url, "members", SHORT)),
                RULE,
                "a member accepted a server whose certificate is for another host; set the endpoint identification algorithm HTTPS");
    }

    private static boolean isRejected(TestCall call) {
        return call.outcome().isPresent() && !call.handled;
    }

    private TestMember member(int id, AtomicReference<TlsCredentials> credentials) {
        String url = cluster.contract.listenUrl(id);
        TestMember member =
                cluster.member(id, cluster.factory.securesPeers() ? url : url.replaceFirst("^[^:]+", "https"));
        member.identity = Optional.of(credentials::get);
        return member;
    }

    /** Shows this certificate, and trusts only the cluster's CA. */
    private TlsCredentials credentials(IssuedCertificate own) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("ca", authority.own().certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        store.setKeyEntry("own", own.key(), new char[0], new Certificate[] {own.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        return new TlsCredentials(
                Optional.of((X509ExtendedKeyManager) keys.getKeyManagers()[0]),
                (X509ExtendedTrustManager) trust.getTrustManagers()[0],
                true,
                List.of("TLSv1.3", "TLSv1.2"),
                List.of());
    }
}
