package io.kvorum.e2e.packages;

import io.kvorum.server.process.PackagedServer;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs the containers of the chart's pods as local processes. Only ports and directories are replaced. Host names stay as the chart
 * has them, and resolve as in Kubernetes: a reverse lookup returns a name that ends in {@code .cluster.local}.
 */
final class ChartPods implements AutoCloseable {
    static final int CLIENT_PORT = 2379;
    static final int PEER_PORT = 2380;
    static final int METRICS_PORT = 2381;
    private static final int PODS_MAX = 4;

    private final Path directory;
    private final Map<String, String> environment;
    private final Map<List<Integer>, Integer> ports = new HashMap<>();
    private final List<ChildProcess> processes = new ArrayList<>();

    /** Secrets are read from {@code tls} and {@code keys} below {@code directory}, and the snapshot from {@code directory} itself. */
    ChartPods(Path directory) throws IOException {
        this.directory = directory;
        StringBuilder hosts = new StringBuilder("127.0.0.1 " + host(0) + ".cluster.local localhost kvorum.default.svc");
        for (int pod = 0; pod < PODS_MAX; pod++) {
            hosts.append(' ').append(host(pod));
        }
        String resolver = "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), hosts + "\n");
        environment = Map.of(
                "KVORUM_JAVA_OPTS",
                resolver + " -XX:TieredStopAtLevel=1",
                "KVORUMCTL_JAVA_OPTS",
                resolver,
                "KVORUM_PREPARE_AFTER",
                "0s");
    }

    static String host(int pod) {
        return "kvorum-" + pod + ".kvorum-members.default.svc";
    }

    /** The local port that stands for a port of a pod. */
    int port(int pod, int port) {
        return ports.computeIfAbsent(List.of(pod, port), unused -> FreePorts.next());
    }

    Path volume(int pod) {
        return directory.resolve("pod-" + pod);
    }

    void loseVolume(int pod) throws IOException {
        Files.move(volume(pod), directory.resolve("lost-" + pod));
    }

    ChildProcess startInitContainer(Tree spec, int pod) throws IOException {
        Files.createDirectories(volume(pod));
        return start(local(spec.texts("initContainers", 0, "command"), pod));
    }

    /** Starts a whole pod as the kubelet does: the member starts after the init container has succeeded. */
    ChildProcess startPod(Tree spec, int pod) throws IOException {
        Files.createDirectories(volume(pod));
        String member = "exec " + program("kvorum") + " " + quoted(spec.texts("containers", 0, "args"), pod);
        String init = spec.at("initContainers").root() == null
                ? "true"
                : quoted(spec.texts("initContainers", 0, "command"), pod);
        return start(List.of("sh", "-c", init + " && " + member));
    }

    ChildProcess startClient(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(program("kvorumctl"), "--dial-timeout=60s"));
        command.add("--command-timeout=60s");
        command.addAll(arguments);
        return start(command);
    }

    private static String program(String name) {
        return PackagedServer.HOME.resolve("bin").resolve(name).toString();
    }

    private ChildProcess start(List<String> command) {
        ChildProcess process = ChildProcess.start(
                command, directory, directory.resolve("process-" + processes.size() + ".log"), environment);
        processes.add(process);
        return process;
    }

    private String quoted(List<String> words, int pod) {
        return local(words, pod).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    private List<String> local(List<String> words, int pod) {
        return words.stream().map(word -> local(word, pod)).toList();
    }

    private String local(String word, int pod) {
        String replaced = word.replace("$(POD_NAME)", "kvorum-" + pod)
                .replace("/var/lib/kvorum", volume(pod).toString())
                .replace("/tls/", directory + "/tls/")
                .replaceFirst("^/restore/", directory + "/")
                .replace("/keys/", directory + "/keys/")
                .replace("file:///archive/", directory.toUri() + "archive/")
                .replace("/opt/kvorum", PackagedServer.HOME.toString());
        for (int port : List.of(CLIENT_PORT, PEER_PORT, METRICS_PORT)) {
            replaced = replaced.replaceAll("0\\.0\\.0\\.0:" + port + "\\b", "127.0.0.1:" + port(pod, port));
            for (int other = 0; other < PODS_MAX; other++) {
                replaced = replaced.replaceAll(host(other) + ":" + port + "\\b", host(other) + ":" + port(other, port));
            }
        }
        return replaced;
    }

    /** Kills a container with all its processes, and waits until they are gone. */
    static void kill(ChildProcess container) {
        List<ProcessHandle> children = container.isAlive()
                ? ProcessHandle.of(container.pid()).stream()
                        .flatMap(ProcessHandle::descendants)
                        .toList()
                : List.of();
        container.close();
        children.forEach(ProcessHandle::destroyForcibly);
        // An orphan may stay a zombie, which has no command.
        Await.until(
                () -> "the container's processes to exit",
                () -> children.stream().allMatch(child -> child.info().command().isEmpty()));
    }

    @Override
    public void close() {
        processes.forEach(ChartPods::kill);
    }
}
