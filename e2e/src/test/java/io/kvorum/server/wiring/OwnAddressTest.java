package io.kvorum.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.Loopback;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.TestClients;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.ConfigurationSources;
import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * C25 on a machine with several addresses: each member has a certificate for its own one only, and the system would connect from
 * another.
 */
@Tag("slow")
final class OwnAddressTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final long START_SECONDS = 90;

    @TempDir
    Path directory;

    private final int port = ServerProcess.freePort();

    private Node start(String name, String address) {
        IssuedCertificate own = AUTHORITY.issue(name, address);
        String url = "https://" + address + ":" + port;
        String[] flags = {
            "--feature-gates=SetMemberLocalAddr=true",
            "--name=" + name,
            "--data-dir=" + directory.resolve(name),
            // On a machine that gives them little time they keep the leader that they elected.
            "--heartbeat-interval=500",
            "--election-timeout=5000",
            "--wal=memory",
            "--storage=memory",
            "--listen-client-urls=http://127.0.0.1:0",
            "--advertise-client-urls=http://127.0.0.1:2379",
            "--listen-peer-urls=" + url,
            "--initial-advertise-peer-urls=" + url,
            "--initial-cluster=a=https://127.0.0.2:" + port + ",b=https://127.0.0.3:" + port,
            "--peer-cert-file=" + own.writeCertificate(directory.resolve(name + ".pem")),
            "--peer-key-file=" + own.writeKey(directory.resolve(name + "-key.pem")),
            "--peer-trusted-ca-file=" + AUTHORITY.own().writeCertificate(directory.resolve(name + "-ca.pem")),
            "--peer-client-cert-auth=true"
        };
        PluginRegistry registry =
                PluginRegistry.of(PluginLoader.load(OwnAddressTest.class.getClassLoader(), Optional.empty()));
        Configuration configuration =
                ((Request.Start) new ConfigurationSources(flags, Map.of()).read(folder -> registry)).configuration();
        return Node.start(configuration, new SystemNameService(), othersServe -> {});
    }

    @Test
    void c25_connectionsToMembersComeFromTheAddressInTheCertificate() throws Exception {
        assumeTrue(Loopback.hasSeveralAddresses(), "this machine has only one loopback address");
        CompletableFuture<Node> first =
                CompletableFuture.supplyAsync(() -> start("a", "127.0.0.2"), task -> new Thread(task).start());
        try (Node other = start("b", "127.0.0.3");
                Node one = first.get(START_SECONDS, TimeUnit.SECONDS);
                EtcdClient toOne = TestClients.forClusterMember(one.clientUrls().get(0));
                EtcdClient toOther =
                        TestClients.forClusterMember(other.clientUrls().get(0))) {
            toOne.put("from", "one");
            assertThat(toOther.get("from")).contains("one");
        }
    }
}
