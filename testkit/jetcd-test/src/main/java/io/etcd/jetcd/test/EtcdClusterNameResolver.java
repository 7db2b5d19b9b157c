package io.etcd.jetcd.test;

import io.etcd.jetcd.launcher.EtcdCluster;
import io.etcd.jetcd.launcher.EtcdContainer;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Resolves the name of a cluster that an extension has started to its members' addresses. gRPC calls it from one thread at a time. */
public class EtcdClusterNameResolver extends NameResolver {
    public static final String SCHEME = "cluster";

    private final String cluster;
    private @Nullable Listener listener;

    /**
     * Creates a resolver.
     *
     * @param target {@code cluster://} followed by the cluster's name
     */
    public EtcdClusterNameResolver(URI target) {
        cluster = target.getAuthority();
    }

    @Override
    public String getServiceAuthority() {
        return cluster;
    }

    /** Implements the older of gRPC's two listener APIs, which all its releases support. */
    @Override
    @SuppressWarnings("deprecation")
    public void start(Listener newListener) {
        listener = newListener;
        resolve(newListener);
    }

    @Override
    public void refresh() {
        if (listener != null) {
            resolve(listener);
        }
    }

    /** gRPC retries after an error, so the cluster may start later than the client. */
    private void resolve(Listener client) {
        EtcdCluster running = EtcdClusterExtension.cluster(cluster);
        if (running == null) {
            client.onError(Status.UNAVAILABLE.withDescription(
                    "no EtcdClusterExtension is running a cluster named " + cluster));
            return;
        }
        List<EquivalentAddressGroup> members = running.containers().stream()
                .map(EtcdContainer::getClientAddress)
                .map(EquivalentAddressGroup::new)
                .toList();
        client.onAddresses(members, Attributes.EMPTY);
    }

    @Override
    public void shutdown() {
        listener = null;
    }
}
