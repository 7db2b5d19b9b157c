package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Chart;
import io.kvorum.e2e.fixtures.Tree;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Does for one release what Helm, cert-manager and the workload controllers do: runs hooks, issues the requested certificates, and
 * creates and deletes pods. A pod gets a changed template only when it is replaced.
 */
final class ChartRelease implements AutoCloseable {
    static final String SERVICE = "kvorum.default.svc";
    private static final Duration LIMIT = Duration.ofMinutes(4);

    final PodResources resources;
    final PodNetwork network;

    private final Path directory;
    private final TestAuthority authority = new TestAuthority("authority");
    private final NavigableMap<Integer, Pod> pods = new TreeMap<>();
    private final List<String> options = new ArrayList<>();
    private List<Tree> objects = List.of();

    ChartRelease(Path directory) throws IOException {
        this.directory = directory;
        resources = new PodResources(directory);
        network = new PodNetwork(directory);
        network.publish(SERVICE, PodNetwork.BRIDGE);
    }

    /** Creates the objects of a new release, except its pods. */
    void render(String... values) throws IOException {
        options.clear();
        objects = manifests(values);
        applyObjects();
    }

    /** Installs a release, and waits until its pods are ready and its hooks have succeeded. */
    void install(String... values) throws IOException {
        render(values);
        settle("post-install");
    }

    /** The same for {@code helm upgrade --reuse-values}. */
    void upgrade(String... values) throws IOException {
        beginUpgrade(values).forEach(ChartRelease::requireSuccess);
        finishUpgrade();
    }

    /** The same with {@code --no-hooks}. */
    void upgradeWithoutHooks(String... values) throws IOException {
        options.addAll(List.of("--is-upgrade", "--no-hooks"));
        objects = manifests(values);
        options.remove("--no-hooks");
        finishUpgrade();
    }

    /** Runs only the hooks that precede an upgrade, and returns their finished pods. */
    List<Pod> beginUpgrade(String... values) throws IOException {
        options.add("--is-upgrade");
        objects = manifests(values);
        List<Pod> jobs = startHooks("pre-upgrade");
        jobs.forEach(ChartRelease::awaitExit);
        return jobs;
    }

    void finishUpgrade() throws IOException {
        applyObjects();
        settle("post-upgrade");
    }

    private List<Tree> manifests(String... values) throws IOException {
        List.of(values).forEach(value -> options.add("--set=" + value));
        return Tree.readAll(Chart.template(directory, options));
    }

    private void applyObjects() throws IOException {
        for (Tree map : objects("ConfigMap")) {
            resources.store(map);
        }
        for (Tree certificate : objects("Certificate")) {
            String secret = certificate.text("spec", "secretName");
            if (Files.notExists(resources.secret(secret, "tls.crt"))) {
                issue(secret, certificate.texts("spec", "dnsNames").toArray(String[]::new));
            }
        }
    }

    void issue(String secret, String... hosts) throws IOException {
        IssuedCertificate issued = authority.issue(secret, hosts);
        authority.own().writeCertificate(resources.secret(secret, "ca.crt"));
        issued.writeCertificate(resources.secret(secret, "tls.crt"));
        issued.writeKey(resources.secret(secret, "tls.key"));
    }

    /** As in Helm without {@code --wait}, the hooks start before any member is ready. */
    private void settle(String hook) throws IOException {
        reconcile();
        List<Pod> jobs = startHooks(hook);
        awaitReady();
        jobs.forEach(ChartRelease::requireSuccess);
    }

    /** Deletes surplus pods and creates missing ones. */
    void reconcile() throws IOException {
        int replicas = Integer.parseInt(workload().text("spec", "replicas"));
        for (int number : List.copyOf(pods.tailMap(replicas, true).descendingKeySet())) {
            pod(number).terminate();
            deletePod(number);
        }
        for (int number = 0; number < replicas; number++) {
            if (!pods.containsKey(number)) {
                createPod(number);
            }
        }
    }

    /** Creates a pod, whose containers start when the test waits for something. */
    Pod createPod(int number) throws IOException {
        pods.put(number, new Pod("kvorum-" + number, workload().at("spec", "template", "spec"), resources, network));
        network.publish(host(number), pod(number).address());
        return pod(number);
    }

    /** Kills a pod, and keeps its volume. */
    void deletePod(int number) throws IOException {
        pod(number).kill();
        network.unpublish(host(number));
        pods.remove(number);
        network.publish(
                SERVICE,
                pods.isEmpty()
                        ? PodNetwork.BRIDGE
                        : pods.firstEntry().getValue().address());
    }

    void deletePodAndVolume(int number) throws IOException {
        deletePod(number);
        Files.move(volume(number), Files.createTempDirectory(directory, "lost").resolve("volume"));
    }

    Path volume(int number) {
        return resources.claim("data-kvorum-" + number);
    }

    Pod pod(int number) {
        return pods.get(number);
    }

    /** The pod's name in the headless Service. Pods of a Deployment are named after their address. */
    String host(int number) {
        String label = objects("StatefulSet").isEmpty() ? pod(number).address().replace('.', '-') : "kvorum-" + number;
        return label + ".kvorum-members.default.svc";
    }

    /** Waits for all pods, then points the Service at the first one. */
    void awaitReady() throws IOException {
        pods.values().forEach(pod -> await(pod::isReady));
        if (!pods.isEmpty()) {
            network.publish(SERVICE, pods.firstEntry().getValue().address());
        }
    }

    /** Keeps starting the pods' containers until the condition is true. */
    void await(BooleanSupplier condition) {
        Await.until(LIMIT, () -> pods.values().stream().map(Pod::log).collect(Collectors.joining()), () -> {
            pods.values().forEach(Pod::advance);
            return condition.getAsBoolean();
        });
    }

    List<Pod> startHooks(String event) {
        List<Pod> jobs = objects("Job").stream()
                .filter(job ->
                        job.text("metadata", "annotations", "helm.sh/hook").contains(event))
                .map(job ->
                        new Pod(job.text("metadata", "name"), job.at("spec", "template", "spec"), resources, network))
                .toList();
        jobs.forEach(Pod::advance);
        return jobs;
    }

    static int awaitExit(Pod job) {
        assertThat(job.current().endsWithin(LIMIT)).as(job::log).isTrue();
        return job.current().exitStatus();
    }

    static void requireSuccess(Pod job) {
        assertThat(awaitExit(job)).as(job::log).isZero();
    }

    private Tree workload() {
        return objects(objects("StatefulSet").isEmpty() ? "Deployment" : "StatefulSet")
                .get(0);
    }

    private List<Tree> objects(String kind) {
        return objects.stream()
                .filter(object -> object.text("kind").equals(kind))
                .toList();
    }

    /** Runs {@code kvorumctl} in a pod, connected to that pod's member by its DNS name. */
    String ctl(int number, String... arguments) throws IOException {
        boolean tls = Files.exists(resources.secret("kvorum-tls", "tls.crt"));
        List<String> command = new ArrayList<>(List.of("kvorumctl", "--dial-timeout=60s", "--command-timeout=60s"));
        command.add("--endpoints=" + (tls ? "https://" : "http://") + host(number) + ":2379");
        if (tls) {
            command.addAll(
                    List.of("--cacert=/tls/client/ca.crt", "--cert=/tls/client/tls.crt", "--key=/tls/client/tls.key"));
        }
        command.addAll(List.of(arguments));
        return pod(number).exec(command);
    }

    @Override
    public void close() {
        network.close();
    }
}
