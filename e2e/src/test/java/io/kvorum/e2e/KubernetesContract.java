package io.kvorum.e2e;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.process.ServerProcess;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** An API server of Kubernetes keeps its state here, on a member that is started as kubeadm starts etcd. */
@TestInstance(Lifecycle.PER_CLASS)
public abstract class KubernetesContract {
    private static final int LIMIT_SECONDS = 90;
    private static final int MANY = 60;
    private static final int PODS = Integer.getInteger("kvorum.kubernetes.pods", 60);
    private static final String OBJECTS = "/api/v1/namespaces/default/configmaps";

    private final List<Process> processes = new ArrayList<>();
    Path directory;
    private Path kubectl;
    KubeadmNode node;
    private ServerProcess server;
    private int metricsPort;
    private ApiServerPods pods;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        kubectl = Programs.require("kubectl");
        Path apiServer = Programs.require("kube-apiserver");
        List<Integer> ports = Stream.generate(ServerProcess::freePort).limit(4).toList();
        metricsPort = ports.get(3);
        node = new KubeadmNode(directory, ports);
        server = ServerProcess.in(directory).run(node.flagsOf("etcd"));
        server.awaitServing();
        List<String> command = new ArrayList<>(List.of(apiServer.toString()));
        command.addAll(node.flagsOf("kube-apiserver"));
        pods = new ApiServerPods(directory, ports.get(0));
        command.addAll(pods.apiServerFlags());
        start("kube-apiserver.log", command);
        awaitReady();
    }

    @AfterAll
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        if (server != null) {
            server.close();
        }
    }

    private Process start(String log, List<String> command) {
        try {
            Process process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(log).toFile())
                    .start();
            processes.add(process);
            return process;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void awaitReady() {
        Await.until(() -> read("kube-apiserver.log"), () -> finishes("get", "--raw=/readyz"));
    }

    private String read(String file) {
        try {
            return Files.readString(directory.resolve(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Process startKubectl(String log, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                kubectl.toString(),
                "--kubeconfig=" + node.administrator(),
                "--cache-dir=" + directory.resolve("cache")));
        command.addAll(List.of(arguments));
        return start(log, command);
    }

    private boolean finishes(String... arguments) {
        Process process = startKubectl("kubectl.log", arguments);
        try {
            return process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    String kubectl(String... arguments) {
        boolean succeeded = finishes(arguments);
        String printed = read("kubectl.log");
        assertThat(succeeded).as(printed).isTrue();
        return printed;
    }

    @Test
    void kubeletsProbesFindTheMemberAliveAndReady() {
        for (String probe : List.of("/livez", "/readyz")) {
            assertThat(Http.get("http://127.0.0.1:" + metricsPort + probe).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void aWatchGoesOnWhenTheMemberWasKilled() {
        startKubectl("watch.log", "get", "configmaps", "--watch", "--output=name");
        kubectl("create", "configmap", "before");
        Await.until(() -> read("watch.log"), () -> read("watch.log").contains("configmap/before\n"));
        server.kill();
        server.run(node.flagsOf("etcd")).awaitServing();
        awaitReady();
        kubectl("create", "configmap", "after");
        Await.until(() -> read("watch.log"), () -> read("watch.log").contains("configmap/after\n"));
    }

    @Test
    void podsAreCreatedWatchedAndListed() throws Exception {
        kubectl("create", "serviceaccount", "default");
        List<String> names =
                IntStream.range(0, PODS).mapToObj("load-%06d"::formatted).toList();
        try (Stream<String> watched = pods.watch()) {
            CompletableFuture<List<String>> added = CompletableFuture.supplyAsync(
                    () -> watched.limit(PODS).sorted().toList(), task -> new Thread(task).start());
            pods.create(names);
            assertThat(added.get(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(names);
        }
        assertThat(pods.list(Math.min(500, PODS / 3 + 1))).isEqualTo(names);
    }

    @Test
    void manyObjectsAreListedInPagesAndOldStatesAreCompacted() throws IOException {
        String revision =
                kubectl("get", "--raw=" + OBJECTS).replaceFirst("(?s).*?\"resourceVersion\":\"(\\d+)\".*", "$1");
        String objects = IntStream.range(0, MANY)
                .mapToObj("""
                        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "many-%d", "labels": {"many": "yes"}}}"""::formatted)
                .collect(joining(",", "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [", "]}"));
        kubectl("create", "--filename=" + Files.writeString(directory.resolve("many.json"), objects));
        assertThat(kubectl("get", "configmaps", "--selector=many", "--chunk-size=25", "--output=name")
                        .lines()
                        .distinct())
                .hasSize(MANY);
        // The API server compacts by itself.
        Await.until(
                () -> "revision " + revision + " is still there",
                () -> !finishes("get", "--raw=" + OBJECTS + "?resourceVersionMatch=Exact&resourceVersion=" + revision)
                        && read("kubectl.log").contains("too old"));
    }
}
