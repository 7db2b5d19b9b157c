package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.Tree;
import io.kvorum.e2e.packages.PodNetwork.Namespace;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a pod's containers one after another, with their commands, variables and mounts unchanged. The image is replaced with this
 * machine's programs and this build's server, on a read-only root. Unlike the kubelet, it restarts nothing by itself.
 */
final class Pod {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\((\\w+)\\)");
    private static final String JAVA_HOME = System.getProperty("java.home");
    private static final Map<String, String> IMAGE_VARIABLES = Map.of(
            "PATH",
            "/opt/kvorum/bin:/usr/bin:/bin",
            "JAVA_HOME",
            JAVA_HOME,
            "KVORUM_JAVA_OPTS",
            PackagedServer.javaOptions("-Xmx256m"),
            "KVORUM_WARM_UP",
            "0s",
            "KVORUM_PREPARE_AFTER",
            "0s");

    private final String name;
    private final Tree spec;
    private final List<Tree> containers;
    private final PodResources resources;
    private final PodNetwork network;
    private final Namespace namespace;
    private final List<ChildProcess> started = new ArrayList<>();

    Pod(String name, Tree spec, PodResources resources, PodNetwork network) {
        this.name = name;
        this.spec = spec;
        this.containers = Stream.concat(spec.items("initContainers").stream(), spec.items("containers").stream())
                .toList();
        this.resources = resources;
        this.network = network;
        this.namespace = network.addNamespace();
    }

    String address() {
        return namespace.address();
    }

    /** Starts the next container if the previous one has succeeded. Fails if an init container has failed. */
    void advance() {
        if (started.size() == containers.size()
                || (!started.isEmpty() && current().isAlive())) {
            return;
        }
        if (!started.isEmpty()) {
            assertThat(current().exitStatus()).as(this::log).isZero();
        }
        started.add(startContainer(containers.get(started.size())));
    }

    /** The container that was started last. */
    ChildProcess current() {
        return started.get(started.size() - 1);
    }

    /** Starts the last container again, as the kubelet does after it has exited. */
    ChildProcess restartContainer() {
        started.set(started.size() - 1, startContainer(main()));
        return current();
    }

    /** The output of all containers. */
    String log() {
        return started.stream().map(ChildProcess::log).collect(Collectors.joining("", "--- " + name + "\n", ""));
    }

    /** Whether the member serves, and passes its probes. Fails if it has exited. */
    boolean isReady() {
        if (started.size() < containers.size()) {
            return false;
        }
        assertThat(current().isAlive()).as(this::log).isTrue();
        return current().log().contains("serving client traffic")
                && Stream.of("startupProbe", "livenessProbe", "readinessProbe").allMatch(this::passes);
    }

    /** A probe that fails takes a second, which keeps a polling caller from using a whole processor. */
    private boolean passes(String probe) {
        Tree request = main().at(probe, "httpGet");
        String port = main().named("ports", request.text("port")).text("containerPort");
        String url = "http://" + address() + ":" + port + request.text("path");
        List<String> curl = List.of("curl", "-sf", "--noproxy", "*", "-m5", "--retry", "1", "--retry-all-errors", url);
        return network.start(network.bridge(), curl).exitStatus() == 0;
    }

    /** Runs a command with the mounts of the last container, and returns its output. Fails if the command does. */
    String exec(List<String> command) {
        ChildProcess process = start(main(), Map.of(), command);
        assertThat(process.exitStatus()).as(process::log).isZero();
        return process.log();
    }

    /** Sends SIGTERM to the server, and waits for it to exit. */
    void terminate() {
        PodNetwork.descendants(current()).stream()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .forEach(ProcessHandle::destroy);
        current().exitStatus();
        kill();
    }

    void kill() {
        started.forEach(PodNetwork::kill);
        namespace.holder().kill();
    }

    private Tree main() {
        return containers.get(containers.size() - 1);
    }

    private ChildProcess startContainer(Tree container) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (Tree variable : container.items("env")) {
            valueOf(variable).ifPresent(value -> variables.put(variable.text("name"), value));
        }
        List<Tree> command =
                container.has("command") ? container.items("command") : List.of(new Tree("/opt/kvorum/bin/kvorum"));
        return start(
                container,
                variables,
                Stream.concat(command.stream(), container.items("args").stream())
                        .map(word -> expand(word.text(), variables))
                        .toList());
    }

    private Optional<String> valueOf(Tree variable) {
        if (!variable.has("valueFrom")) {
            return Optional.of(variable.text("value"));
        }
        Tree source = variable.at("valueFrom");
        if (source.has("fieldRef")) {
            Map<String, String> fields = Map.of("metadata.name", name, "status.podIP", address());
            return Optional.of(fields.get(source.text("fieldRef", "fieldPath")));
        }
        return resources.value(source);
    }

    /** Substitutes {@code $(NAME)} as Kubernetes does. */
    private static String expand(String word, Map<String, String> variables) {
        return REFERENCE
                .matcher(word)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? "$" : variables.getOrDefault(match.group(1), match.group())));
    }

    private ChildProcess start(Tree container, Map<String, String> variables, List<String> command) {
        List<String> line = new ArrayList<>(List.of("bwrap", "--unshare-pid", "--die-with-parent", "--clearenv"));
        line.addAll(List.of("--cap-drop", "ALL", "--proc", "/proc", "--dev", "/dev"));
        try {
            for (Tree mount : container.items("volumeMounts")) {
                String mode = mount.has("readOnly") ? "--ro-bind" : "--bind";
                line.addAll(List.of(mode, volume(mount.text("name")).toString(), mount.text("mountPath")));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        // The server keeps its real path, for which its startup cache was built.
        String home = PackagedServer.HOME.toString();
        for (String path : List.of("/usr", "/bin", "/lib", "/lib64", "/etc", JAVA_HOME, home)) {
            line.addAll(List.of("--ro-bind-try", path, path));
        }
        line.addAll(List.of("--symlink", home, "/opt/kvorum"));
        line.addAll(List.of("--ro-bind", resources.plugins().toString(), home + "/plugins"));
        line.addAll(List.of("--ro-bind", network.hostsFile().toString(), "/etc/hosts"));
        line.addAll(List.of("--remount-ro", "/", "--chdir", "/"));
        for (Map<String, String> layer : List.of(IMAGE_VARIABLES, variables)) {
            layer.forEach((variable, value) -> line.addAll(List.of("--setenv", variable, value)));
        }
        line.addAll(command);
        return network.start(namespace, line);
    }

    private Path volume(String volumeName) throws IOException {
        Optional<Tree> declared = spec.items("volumes").stream()
                .filter(volume -> volume.text("name").equals(volumeName))
                .findFirst();
        return Files.createDirectories(
                declared.isPresent()
                        ? resources.volume(declared.get(), address())
                        : resources.claim(volumeName + "-" + name));
    }
}
