package io.etcd.jetcd.test;

import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients connect to a cluster by name: {@code Client.builder().target("cluster://" + extension.clusterName())}. gRPC discovers this
 * class as a service; tests without gRPC never load it.
 */
public class EtcdClusterResolverProvider extends NameResolverProvider {
    private static final int PRIORITY = 5; // gRPC's usual one

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return EtcdClusterNameResolver.SCHEME;
    }

    /** Returns null for other schemes, so that gRPC tries the next provider. */
    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
        return EtcdClusterNameResolver.SCHEME.equals(target.getScheme()) ? new EtcdClusterNameResolver(target) : null;
    }
}
