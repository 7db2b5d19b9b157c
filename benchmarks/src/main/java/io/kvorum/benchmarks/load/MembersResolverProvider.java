package io.kvorum.benchmarks.load;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** Lets one client know all members, as {@code members:///port,port,port} on this machine; gRPC finds it as a service. */
public final class MembersResolverProvider extends NameResolverProvider {
    static final String SCHEME = "members";

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** Lower than that of the DNS resolver, because the highest priority also resolves targets without a scheme. */
    @Override
    protected int priority() {
        return 0;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
        if (!SCHEME.equals(target.getScheme())) {
            return null;
        }
        List<EquivalentAddressGroup> members = Stream.of(
                        target.getPath().substring(1).split(","))
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port)))
                .map(EquivalentAddressGroup::new)
                .toList();
        return new NameResolver() {
            @Override
            public String getServiceAuthority() {
                return "localhost";
            }

            @Override
            public void start(Listener2 listener) {
                listener.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(members))
                        .build());
            }

            @Override
            public void shutdown() {}
        };
    }
}
