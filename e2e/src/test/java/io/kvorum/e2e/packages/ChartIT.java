package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.Http;
import io.kvorum.server.process.ServerProcess;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the chart's pods, with the certificates that {@code docs/packages.md} asks for. */
@OnRequest
final class ChartIT {
    private static final int MEMBERS = 3;
    private static final String RESTORE = "--set=restore.volume.emptyDir.medium=Memory";
    private static final String TLS = "--set=tls.secret=client,tls.clientCertificates=true,tls.peerSecret=peer";
    private static final String SERVING = "serving client traffic";

    private final TestAuthority authority = new TestAuthority("authority");

    @TempDir
    Path directory;

    @Test
    void membersRestoreTheSnapshotAtInstallationAndNotAfterLosingAVolume() throws IOException {
        writeSecret("client", "kvorum.default.svc", "*.kvorum-members.default.svc");
        writeSecret("peer", "*.kvorum-members.default.svc");
        Tree spec = podSpec(RESTORE, TLS);
        try (ChartPods pods = new ChartPods(directory)) {
            saveBackup(pods);
            restoreOnlyTheFirstMember(pods, spec);
            List<ChildProcess> members = new ArrayList<>();
            for (int pod = 0; pod < MEMBERS; pod++) {
                members.add(pods.startPod(spec, pod));
            }
            members.forEach(member -> awaitLog(member, SERVING));
            for (int pod = 0; pod < MEMBERS; pod++) {
                for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
                    String url = "http://127.0.0.1:" + pods.port(pod, ChartPods.METRICS_PORT)
                            + spec.text("containers", 0, probe, "httpGet", "path");
                    assertThat(Http.get(url).statusCode()).as(probe).isEqualTo(200);
                }
                assertThat(ctl(pods, ChartPods.host(pod), pod, "get", "kept")).isEqualTo("kept\nyes\n");
            }
            assertThat(ctl(pods, "kvorum.default.svc", 0, "member", "list")).hasLineCount(MEMBERS);

            // No helm upgrade follows, and no member is up to say that the cluster exists.
            members.forEach(ChildProcess::stop);
            pods.loseVolume(2);
            ChildProcess init = pods.startInitContainer(spec, 2);
            awaitLog(init, "waiting for the other founding members");
            pods.startPod(spec, 0);

            assertThat(init.exitStatus()).as(init.log()).isOne();
            assertThat(init.log()).contains("kvorum-2 has already run in this cluster", "member remove");
            assertThat(pods.volume(2).resolve("data")).doesNotExist();
        }
    }

    @Test
    void afterAnUpgradeAMemberWithoutDataNeitherRestoresNorStartsEmpty() throws IOException {
        Tree spec = podSpec(RESTORE, "--is-upgrade", "--set=replicas=4");
        try (ChartPods pods = new ChartPods(directory)) {
            ChildProcess added = pods.startInitContainer(spec, 3);
            assertThat(added.exitStatus()).isOne();
            assertThat(added.log()).contains("restore.volume applies only to helm install");

            Files.createDirectories(pods.volume(0).resolve("data"));
            assertThat(pods.startInitContainer(spec, 0).exitStatus()).isZero();
        }
    }

    @Test
    void aClusterIsInstalledFromTheArchiveOfALostOne() throws IOException {
        for (String secret : List.of("archive", "restore")) {
            Files.writeString(
                    Files.createDirectories(directory.resolve("keys").resolve(secret))
                            .resolve("key"),
                    "ab".repeat(32));
        }
        String archive =
                "--set=replicas=1,archive.url=file:///archive/a,archive.claimName=backups,archive.keySecret=key";
        String source = "--set=restore.archive.url=file:///archive/a,restore.archive.claimName=backups,"
                + "restore.archive.keySecret=key,restore.archive.revision=";
        try (ChartPods pods = new ChartPods(directory)) {
            String endpoint = "http://127.0.0.1:" + pods.port(0, ChartPods.CLIENT_PORT);
            ChildProcess lost = pods.startPod(podSpec(archive), 0);
            awaitLog(lost, SERVING);
            awaitLog(lost, "starting timeline 1-");
            try (EtcdClient client = EtcdClient.of(endpoint)) {
                client.put("kept", "yes");
                client.put("kept", "no");
            }
            lost.stop();
            pods.loseVolume(0);

            ChildProcess failed = pods.startInitContainer(podSpec(archive, source + 4), 0);
            assertThat(failed.exitStatus()).isOne();
            assertThat(failed.log()).contains("revision 4 is not in the archive");

            ChildProcess restored = pods.startPod(podSpec(archive, source + 2), 0);
            awaitLog(restored, SERVING);
            awaitLog(restored, "starting timeline 2-");
            try (EtcdClient client = EtcdClient.of(endpoint)) {
                assertThat(client.get("kept")).contains("yes");
            }
            assertThat(output(pods.startClient(List.of("--endpoints=" + endpoint, "get", "kept", "-w", "fields"))))
                    .contains("\"Revision\" : 1000000002");
            assertThat(pods.volume(0).toFile().list()).containsExactly("data");
        }
    }

    /** The others must then get their confirmation from a member that runs without a quorum. */
    private static void restoreOnlyTheFirstMember(ChartPods pods, Tree spec) throws IOException {
        ChildProcess first = pods.startInitContainer(spec, 0);
        ChildProcess second = pods.startInitContainer(spec, 1);
        awaitLog(first, "peer-urls=[https://" + ChartPods.host(2) + ":" + pods.port(2, ChartPods.PEER_PORT) + "]");
        ChartPods.kill(second);
        ChildProcess third = pods.startInitContainer(spec, 2);
        assertThat(first.exitStatus()).as(first::log).isZero();
        ChartPods.kill(third);
    }

    private Tree podSpec(String... options) throws IOException {
        return Chart.podSpec(directory, options);
    }

    private static void awaitLog(ChildProcess process, String text) {
        Await.answer(Duration.ofMinutes(3), process::log, () -> {
            assertThat(process.isAlive()).as(process::log).isTrue();
            return Optional.of(process.log()).filter(log -> log.contains(text));
        });
    }

    /** Writes the files as Kubernetes mounts a secret. */
    private void writeSecret(String name, String... hosts) throws IOException {
        assertThat(Files.readString(Path.of("../docs/packages.md")))
                .contains(List.of(hosts).stream().map(host -> "`" + host + "`").toList());
        Path folder = Files.createDirectories(directory.resolve("tls").resolve(name));
        authority.own().writeCertificate(folder.resolve("ca.crt"));
        IssuedCertificate issued = authority.issue(name, hosts);
        issued.writeCertificate(folder.resolve("tls.crt"));
        issued.writeKey(folder.resolve("tls.key"));
    }

    private void saveBackup(ChartPods pods) throws IOException {
        try (ServerProcess server = ServerProcess.in(Files.createDirectory(directory.resolve("saved")))
                        .start();
                EtcdClient client = EtcdClient.of(server.endpoint())) {
            client.put("kept", "yes");
            output(pods.startClient(List.of("--endpoints=" + server.endpoint(), "snapshot", "save", "backup.db")));
        }
    }

    private static String ctl(ChartPods pods, String host, int pod, String... command) {
        List<String> arguments = new ArrayList<>(List.of(
                "--endpoints=https://" + host + ":" + pods.port(pod, ChartPods.CLIENT_PORT),
                "--cacert=tls/client/ca.crt",
                "--cert=tls/client/tls.crt",
                "--key=tls/client/tls.key"));
        arguments.addAll(List.of(command));
        return output(pods.startClient(arguments));
    }

    private static String output(ChildProcess process) {
        assertThat(process.exitStatus()).as(process::log).isZero();
        return process.log();
    }
}
