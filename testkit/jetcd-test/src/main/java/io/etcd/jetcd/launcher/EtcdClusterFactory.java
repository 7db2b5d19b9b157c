package io.etcd.jetcd.launcher;

import java.util.List;

/** Creates clusters with the API of jetcd before 0.6. */
public class EtcdClusterFactory {
    public static EtcdCluster buildCluster(String clusterName, int nodes, boolean ssl) {
        return buildCluster(clusterName, nodes, ssl, new String[0]);
    }

    /** Creates a cluster. {@code restart} has no effect, because a stopped member can always be restarted. */
    public static EtcdCluster buildCluster(String clusterName, int nodes, boolean ssl, boolean restart) {
        return buildCluster(clusterName, nodes, ssl);
    }

    public static EtcdCluster buildCluster(String clusterName, int nodes, boolean ssl, String... additionalArgs) {
        return Etcd.builder()
                .withClusterName(clusterName)
                .withNodes(nodes)
                .withSsl(ssl)
                .withAdditionalArgs(additionalArgs)
                .build();
    }

    /** Creates a cluster. {@code image} has no effect, because no container is used. */
    public static EtcdCluster buildCluster(
            String clusterName, int nodes, boolean ssl, String image, List<String> additionalArgs) {
        return buildCluster(clusterName, nodes, ssl, additionalArgs.toArray(String[]::new));
    }
}
