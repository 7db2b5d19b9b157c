package io.kvorum.transport.grpc.peer.connection;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.transport.netty.LibraryWarnings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Resolves a peer's host for one connection. gRPC's own resolver rejects names with an underscore.
 *
 * <p>The addresses are shuffled, so that unreachable ones cannot use up the timeout of every attempt, and because a name may stand for all
 * members of a cluster. The system's preferred address family stays first.
 */
final class PeerResolver extends NameResolver {
    private static final String SCHEME = "peer";
    private static final String TARGET = SCHEME + ":///member";

    static {
        // gRPC would warn of an unknown name several times a second, on threads that the application shares. PeerLink
        // logs it once.
        LibraryWarnings.suppress(
                "io.grpc.internal.ManagedChannelImpl",
                record -> Arrays.toString(record.getParameters()).contains(TARGET));
    }

    private final PeerAddress address;
    private final Args channel;
    private Listener2 listener;

    private PeerResolver(PeerAddress address, Args channel) {
        this.address = address;
        this.channel = channel;
    }

    @SuppressWarnings("deprecation") // the replacement is a registry that the whole JVM shares
    static NettyChannelBuilder channelTo(PeerAddress address) {
        return NettyChannelBuilder.forTarget(TARGET).nameResolverFactory(new NameResolver.Factory() {
            @Override
            public NameResolver newNameResolver(URI target, Args channel) {
                return new PeerResolver(address, channel);
            }

            @Override
            public String getDefaultScheme() {
                return SCHEME;
            }
        });
    }

    @Override
    public String getServiceAuthority() {
        return address.host() + ":" + address.port();
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        channel.getOffloadExecutor().execute(() -> {
            ResolutionResult result =
                    ResolutionResult.newBuilder().setAddressesOrError(resolve()).build();
            channel.getSynchronizationContext().execute(() -> listener.onResult2(result));
        });
    }

    private StatusOr<List<EquivalentAddressGroup>> resolve() {
        try {
            List<InetAddress> found = new ArrayList<>(List.of(InetAddress.getAllByName(address.host())));
            Class<?> preferred = found.get(0).getClass();
            Collections.shuffle(found);
            found.sort(Comparator.comparing(one -> !preferred.isInstance(one)));
            return StatusOr.fromValue(found.stream()
                    .map(one -> new EquivalentAddressGroup(new InetSocketAddress(one, address.port())))
                    .toList());
        } catch (UnknownHostException unknown) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("Unable to resolve host " + address.host())
                    .withCause(unknown));
        }
    }

    @Override
    public void shutdown() {}
}
