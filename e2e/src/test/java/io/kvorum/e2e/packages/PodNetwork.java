package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/**
 * A network namespace for each pod, joined by a bridge in a namespace of its own. Nothing connects them to this machine's network. A
 * shared hosts file stands in for the cluster's DNS. Closing it kills all processes that it has started.
 */
final class PodNetwork implements AutoCloseable {
    /** The bridge's address. It refuses connections to the members' ports, as a Service without ready pods does. */
    static final String BRIDGE = "10.244.0.1";

    private static final int HOSTS_BYTES = 4096;

    private final Path directory;
    private final List<ChildProcess> processes = new ArrayList<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Namespace bridge;
    private int lastAddress = 1;

    /** A network namespace, which exists as long as its holder runs. */
    record Namespace(ChildProcess holder, String address) {
        /** The words to put before a command that is to run in this namespace. */
        List<String> enter() {
            return List.of("nsenter", "--net", "--target=" + holder.pid());
        }
    }

    /** Skips the calling test without the necessary privileges. */
    PodNetwork(Path directory) throws IOException {
        List.of("unshare", "nsenter", "ip", "bwrap", "curl").forEach(Programs::require);
        this.directory = directory;
        Assumptions.assumeTrue(
                start(List.of("unshare", "--net", "--mount", "--pid", "--fork", "true"))
                                .exitStatus()
                        == 0,
                "not permitted to mount file systems in new namespaces");
        Files.createFile(hostsFile());
        bridge = newNamespace(BRIDGE);
        configure(bridge, "ip link add name pods up type bridge; ip address add " + BRIDGE + "/24 dev pods");
    }

    Path hostsFile() {
        return directory.resolve("hosts");
    }

    Namespace bridge() {
        return bridge;
    }

    /** Returns a namespace with an address that was never used before. */
    Namespace addNamespace() {
        int number = ++lastAddress;
        Namespace added = newNamespace("10.244.0." + number);
        configure(
                bridge,
                "ip link add name pod%d up master pods type veth peer name eth0 netns %d"
                        .formatted(number, added.holder().pid()));
        configure(added, "ip address add " + added.address() + "/24 dev eth0; ip link set eth0 up");
        return added;
    }

    private Namespace newNamespace(String address) {
        ChildProcess holder = start(List.of("unshare", "--net", "sh", "-c", "echo created; exec sleep infinity"));
        // Until then, the holder is in this machine's namespace, which must not be configured.
        Await.until(holder::log, () -> holder.log().contains("created"));
        Namespace namespace = new Namespace(holder, address);
        configure(namespace, "ip link set lo up");
        return namespace;
    }

    private void configure(Namespace namespace, String script) {
        ChildProcess process = start(namespace, List.of("sh", "-ec", script));
        assertThat(process.exitStatus()).as(process::log).isZero();
    }

    /** Makes a name that ends in {@code .svc} resolve. As in Kubernetes, a reverse lookup returns it with the cluster's domain. */
    void publish(String name, String address) throws IOException {
        addresses.put(name, address);
        writeHosts();
    }

    void unpublish(String name) throws IOException {
        addresses.remove(name);
        writeHosts();
    }

    /** Containers have mounted this file and may be reading it, so it is neither replaced nor truncated. */
    private void writeHosts() throws IOException {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        addresses.forEach((name, address) -> hosts.append("%s %s.cluster.local %s\n".formatted(address, name, name)));
        Files.writeString(hostsFile(), hosts + "\n".repeat(HOSTS_BYTES - hosts.length()), StandardOpenOption.WRITE);
    }

    ChildProcess start(Namespace namespace, List<String> command) {
        List<String> line = new ArrayList<>(namespace.enter());
        line.addAll(command);
        return start(line);
    }

    private ChildProcess start(List<String> command) {
        ChildProcess process =
                ChildProcess.start(command, directory, directory.resolve(processes.size() + ".log"), Map.of());
        processes.add(process);
        return process;
    }

    /** Kills a process with all its descendants, and waits until they are gone. */
    static void kill(ChildProcess process) {
        List<ProcessHandle> descendants = descendants(process);
        process.kill();
        descendants.forEach(ProcessHandle::destroyForcibly);
        // An orphan may stay a zombie, which has no command.
        Await.until(
                () -> "the container's processes to exit",
                () -> descendants.stream()
                        .allMatch(child -> child.info().command().isEmpty()));
    }

    static List<ProcessHandle> descendants(ChildProcess process) {
        return ProcessHandle.of(process.pid()).stream()
                .filter(unused -> process.isAlive())
                .flatMap(ProcessHandle::descendants)
                .toList();
    }

    @Override
    public void close() {
        processes.forEach(PodNetwork::kill);
    }
}
