package io.kvorum.e2e.transports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.KubeadmNode;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.tck.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real API server whose history fills the quota several times between its own compactions. */
@Tag("deep")
final class KubernetesReclaimIT {
    private static final int UPDATES = 120;

    private final List<Integer> ports =
            Stream.generate(ServerProcess::freePort).limit(4).toList();

    @TempDir
    Path directory;

    @Test
    void updatesWatchesAndItsOwnCompactionsGoOn() throws IOException {
        String program = Programs.require("kube-apiserver").toString();
        KubeadmNode node = new KubeadmNode(directory, ports);
        List<String> flags = with(
                node.flagsOf("etcd"),
                "--quota-backend-bytes=16777216",
                "--auto-reclaim",
                "--auto-reclaim-retention=500ms");
        List<String> command = with(List.of(program));
        command.addAll(with(node.flagsOf("kube-apiserver"), "--etcd-compaction-interval=20s"));
        try (ServerProcess server = ServerProcess.in(directory).run(flags)) {
            server.awaitServing();
            try (ChildProcess apiServer =
                    ChildProcess.start(command, directory, directory.resolve("api.log"), Map.of())) {
                Await.until(() -> apiServer.isAlive() && isReady(node), 120, "the API server");
                updateAndWatch(node);
                assertThat(metric("kvorum_auto_reclaim_compactions_total")).isGreaterThan(3);

                // The member never compacts the newest revisions of a store that has room.
                double newest = metric("etcd_debugging_mvcc_current_revision");
                Await.until(() -> metric("etcd_debugging_mvcc_compact_revision") >= newest, 120, "its compaction");
            }
        }
    }

    /** Each update stores the whole object of 900 kB again. */
    private void updateAndWatch(KubeadmNode node) throws IOException {
        Path content = Files.writeString(directory.resolve("content"), "x".repeat(900_000));
        run(node, "create", "configmap", "large", "--from-file=" + content);
        try (ChildProcess watch = kubectl(
                node, "watch.log", "get", "configmaps", "--watch", "--output=jsonpath={.metadata.labels.update};")) {
            Await.until(() -> watch.log().contains(";"), 60, "the watch");
            StringBuilder expected = new StringBuilder(";");
            for (int i = 0; i < UPDATES; i++) {
                run(node, "label", "configmap", "large", "--overwrite", "update=" + i);
                expected.append(i).append(';');
            }
            Await.until(() -> watch.log().endsWith(";" + (UPDATES - 1) + ";"), 60, "the last event");
            assertThat(watch.log()).isEqualTo(expected.toString());
        }
    }

    private boolean isReady(KubeadmNode node) {
        try (ChildProcess probe = kubectl(node, "kubectl.log", "get", "--raw=/readyz")) {
            return probe.exitStatus() == 0;
        }
    }

    private void run(KubeadmNode node, String... arguments) {
        try (ChildProcess kubectl = kubectl(node, "kubectl.log", arguments)) {
            assertThat(kubectl.exitStatus()).as(kubectl::log).isZero();
        }
    }

    private ChildProcess kubectl(KubeadmNode node, String log, String... arguments) {
        List<String> command = List.of(
                Programs.require("kubectl").toString(),
                "--kubeconfig=" + node.administrator(),
                "--cache-dir=" + directory.resolve("cache"));
        return ChildProcess.start(with(command, arguments), directory, directory.resolve(log), Map.of());
    }

    private double metric(String name) {
        return Http.get("http://127.0.0.1:" + ports.get(3) + "/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> with(List<String> first, String... more) {
        List<String> all = new ArrayList<>(first);
        all.addAll(List.of(more));
        return all;
    }
}
