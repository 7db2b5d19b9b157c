package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.Tree;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters whose pods were written for etcd's image. */
@OnRequest
final class ImageAsEtcdIT {
    private static final String ETCDCTL = "/usr/local/bin/etcdctl";
    private static final String DATA = "/var/lib/etcd";
    private static final String PKI = "/etc/kubernetes/pki";

    private static Image image;

    @TempDir
    Path directory;

    private PodNetwork network;

    @BeforeAll
    static void unpack(@TempDir Path unpacked) throws IOException {
        image = Image.unpack("amd64", unpacked);
    }

    @BeforeEach
    void createNetwork() throws IOException {
        network = new PodNetwork(directory);
    }

    @AfterEach
    void killContainers() {
        if (network != null) {
            network.close();
        }
    }

    private Container container(String name) throws IOException {
        return new Container(name, image, network, directory);
    }

    /** The operator starts one member, and then adds each further one as a learner, starts its pod and promotes it. */
    @Test
    void aMemberJoinsAsEtcdsOperatorAddsIt() throws IOException {
        String founder = "etcd-0=" + url("etcd-0", 2380);
        Container first = startOperatorsPod("etcd-0", "new", founder).awaitServing();
        first.exec(ETCDCTL, "put", "before", "joining");
        String id = first.exec(ETCDCTL, "member", "add", "etcd-1", "--learner", "--peer-urls=" + url("etcd-1", 2380))
                .replaceFirst("(?s)Member +(\\w+) added.*", "$1");

        Container second = startOperatorsPod("etcd-1", "existing", founder + ",etcd-1=" + url("etcd-1", 2380))
                .awaitServing();
        Await.until(
                first::log,
                () -> first.tryExec(ETCDCTL, "member", "promote", id).exitStatus() == 0);

        assertThat(first.exec(ETCDCTL, "member", "list").lines())
                .hasSize(2)
                .allMatch(member -> member.contains(", started, ") && member.endsWith(", false"));
        // A learner refuses this call, and the member may not have applied its promotion yet.
        Await.until(
                second::log,
                () -> second.tryExec(ETCDCTL, "snapshot", "save", "backup.db").exitStatus() == 0);
        assertThat(second.exec(ETCDCTL, "get", "before")).isEqualTo("before\njoining\n");
        assertThat(second.exec("/usr/local/bin/etcdutl", "snapshot", "status", "backup.db", "--write-out=json"))
                .contains("\"revision\":2,");
        assertThat(second.processOne().descendants())
                .containsExactly(second.jvm().orElseThrow());
        assertThat(second.host(DATA).resolve("member")).isDirectory();
    }

    private Container startOperatorsPod(String name, String state, String cluster) throws IOException {
        Container pod = container(name);
        pod.volume(DATA);
        return pod.variables(
                        "ETCD_INITIAL_CLUSTER_STATE=" + state,
                        "ETCD_INITIAL_CLUSTER=" + cluster,
                        "ETCD_DATA_DIR=" + DATA)
                .start(List.of(
                        "/usr/local/bin/etcd",
                        "--name=" + name,
                        "--listen-peer-urls=http://0.0.0.0:2380",
                        "--listen-client-urls=http://0.0.0.0:2379",
                        "--initial-advertise-peer-urls=" + url(name, 2380),
                        "--advertise-client-urls=" + url(name, 2379)));
    }

    private static String url(String name, int port) {
        return "http://" + name + ".svc.cluster.local:" + port;
    }

    @Test
    @Tag("deep")
    void threeMembersRunTheStaticPodsThatKubeadmGenerates() throws IOException {
        List<Container> nodes = List.of(container("node0"), container("node1"), container("node2"));
        String cluster = IntStream.range(0, nodes.size())
                .mapToObj(number -> "node%d=https://%s:2380"
                        .formatted(number, nodes.get(number).address()))
                .collect(Collectors.joining(","));
        List<Tree> pods = new ArrayList<>();
        for (Container node : nodes) {
            Tree pod = generateStaticPod("node" + pods.size(), node, cluster);
            pods.add(pod);
            node.volume(DATA);
            node.start(pod.texts("command"));
        }
        nodes.forEach(Container::awaitServing);

        for (Container node : nodes) {
            node.variables(
                    "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379",
                    "ETCDCTL_CACERT=" + PKI + "/etcd/ca.crt",
                    "ETCDCTL_CERT=" + PKI + "/etcd/healthcheck-client.crt",
                    "ETCDCTL_KEY=" + PKI + "/etcd/healthcheck-client.key");
        }
        nodes.get(0).exec("etcdctl", "put", "shared", "yes");
        nodes.get(2).stop();
        nodes.get(2).start(pods.get(2).texts("command")).awaitServing();
        assertThat(nodes.get(2).exec("etcdctl", "get", "shared")).isEqualTo("shared\nyes\n");
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            Tree request = pods.get(1).at(probe, "httpGet");
            String url = "http://%s:%s%s"
                    .formatted(
                            request.text("host"),
                            pods.get(1).named("ports", request.text("port")).text("containerPort"),
                            request.text("path"));
            List<String> curl = List.of(
                    "nsenter",
                    "--net",
                    "--target=" + nodes.get(1).processOne().pid(),
                    "curl",
                    "-sf",
                    "--noproxy",
                    "*",
                    url);
            Await.until(
                    nodes.get(1)::log,
                    () -> network.start(network.bridge(), curl).exitStatus() == 0);
        }
        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.processOne().descendants())
                        .containsExactly(node.jvm().orElseThrow()));
    }

    /** Mounts the node's certificates, and returns its pod's container. The first node creates the CA. */
    private Tree generateStaticPod(String name, Container node, String cluster) throws IOException {
        Path pki = node.volume(PKI);
        Files.writeString(pki.resolve("kubeadm.yaml"), """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: InitConfiguration
                localAPIEndpoint: {advertiseAddress: %s}
                nodeRegistration: {name: %s}
                ---
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                kubernetesVersion: $VERSION
                certificatesDir: %s
                etcd: {local: {extraArgs: [{name: initial-cluster, value: "%s"}]}}
                """.formatted(node.address(), name, pki, cluster));
        String script = """
                cd "$2"
                sed -i "s/.VERSION/$("$1" version --output=short)/" kubeadm.yaml
                [ ! -d "$3" ] || cp -r "$3" etcd
                for certificate in ca server peer healthcheck-client; do
                  "$1" init phase certs etcd-$certificate --config=kubeadm.yaml
                done
                mkdir -p "$3" && cp etcd/ca.* "$3"
                KUBEADM_INIT_DRYRUN_DIR=$2 "$1" init phase etcd local --config=kubeadm.yaml --dry-run
                sed -i "s|$2|%s|" etcd.yaml
                chmod -R go+rX .
                """.formatted(PKI);
        String kubeadm = Programs.require("kubeadm").toString();
        ChildProcess generation = network.start(
                network.bridge(), List.of("sh", "-ec", script, "sh", kubeadm, pki.toString(), directory + "/ca"));
        assertThat(generation.exitStatus()).as(generation::log).isZero();
        return Tree.read(pki.resolve("etcd.yaml")).at("spec", "containers", 0);
    }
}
