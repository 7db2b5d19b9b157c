package io.etcd.jetcd.test;

import io.etcd.jetcd.launcher.Etcd;
import io.etcd.jetcd.launcher.EtcdCluster;
import io.etcd.jetcd.launcher.EtcdContainer;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.containers.Network;

/** A JUnit extension that runs a cluster for all tests of a class (in a static field) or for each test (in an instance field). */
public class EtcdClusterExtension
        implements EtcdCluster, BeforeAllCallback, BeforeEachCallback, AfterAllCallback, AfterEachCallback {
    private static final Map<String, EtcdCluster> RUNNING = new ConcurrentHashMap<>();

    private final EtcdCluster cluster;
    private @Nullable String startedBy; // the id of a test or a class

    private EtcdClusterExtension(EtcdCluster cluster) {
        this.cluster = cluster;
    }

    /** The constructor of jetcd before 0.6. */
    public EtcdClusterExtension(String clusterName, int nodes) {
        this(clusterName, nodes, false);
    }

    /** The constructor of jetcd before 0.6. */
    public EtcdClusterExtension(String clusterName, int nodes, boolean ssl) {
        this(clusterName, nodes, ssl, new String[0]);
    }

    /** The constructor of jetcd before 0.6. */
    public EtcdClusterExtension(String clusterName, int nodes, boolean ssl, String... additionalArgs) {
        this(Etcd.builder()
                .withClusterName(clusterName)
                .withNodes(nodes)
                .withSsl(ssl)
                .withAdditionalArgs(additionalArgs)
                .build());
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Returns the cluster with this name that an extension has started, or null if there is none. */
    public static @Nullable EtcdCluster cluster(String clusterName) {
        return RUNNING.get(clusterName);
    }

    public EtcdCluster cluster() {
        return cluster;
    }

    @Override
    public void start() {
        cluster.start();
    }

    @Override
    public void stop() {
        cluster.stop();
    }

    @Override
    public void close() {
        cluster.close();
    }

    @Override
    public void restart() {
        cluster.restart();
    }

    @Override
    public void restart(long delay, TimeUnit unit) {
        try {
            cluster.restart(delay, unit);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String clusterName() {
        return cluster.clusterName();
    }

    @Override
    public List<URI> clientEndpoints() {
        return cluster.clientEndpoints();
    }

    @Override
    public List<URI> peerEndpoints() {
        return cluster.peerEndpoints();
    }

    @Override
    public List<EtcdContainer> containers() {
        return cluster.containers();
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        before(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        before(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        after(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        after(context);
    }

    protected synchronized void before(ExtensionContext context) {
        if (startedBy == null) {
            start();
            startedBy = context.getUniqueId();
            RUNNING.put(clusterName(), cluster);
        }
    }

    protected synchronized void after(ExtensionContext context) {
        if (context.getUniqueId().equals(startedBy)) {
            RUNNING.remove(clusterName(), cluster);
            startedBy = null;
            close();
        }
    }

    /** Configures a cluster. See {@link Etcd.Builder} for the options that have an effect. */
    public static class Builder {
        private final Etcd.Builder cluster = Etcd.builder();

        public Builder withClusterName(String clusterName) {
            cluster.withClusterName(clusterName);
            return this;
        }

        public Builder withPrefix(String prefix) {
            cluster.withPrefix(prefix);
            return this;
        }

        public Builder withNodes(int nodes) {
            cluster.withNodes(nodes);
            return this;
        }

        public Builder withSsl(boolean ssl) {
            cluster.withSsl(ssl);
            return this;
        }

        public Builder withDebug(boolean debug) {
            cluster.withDebug(debug);
            return this;
        }

        public Builder withAdditionalArgs(Collection<String> additionalArgs) {
            cluster.withAdditionalArgs(additionalArgs);
            return this;
        }

        public Builder withImage(String image) {
            cluster.withImage(image);
            return this;
        }

        public Builder withNetwork(@Nullable Network network) {
            cluster.withNetwork(network);
            return this;
        }

        public Builder withMountDirectory(boolean mounted) {
            cluster.withMountedDataDirectory(mounted);
            return this;
        }

        public Builder withUser(String user) {
            cluster.withUser(user);
            return this;
        }

        public EtcdClusterExtension build() {
            return new EtcdClusterExtension(cluster.build());
        }
    }
}
