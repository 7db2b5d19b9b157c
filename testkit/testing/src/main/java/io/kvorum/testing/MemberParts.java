package io.kvorum.testing;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.config.SizeBound;
import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.peer.PeerTransportFactory;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.wal.WalFactory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** The plug-in for one test member: a network with fault injection, and a log and storage that survive restarts. */
final class MemberParts implements KvorumPlugin {
    /** The value of {@code peer-transport} that selects this network. */
    static final String NETWORK = "cluster";

    private final String member;
    private final Network network;
    private final Disk disk = new Disk();
    private final KeptFiles files = new KeptFiles(disk);
    private volatile @Nullable NodeRuntime runtime;

    MemberParts(String member, Network network) {
        this.member = member;
        this.network = network;
    }

    @Override
    public String name() {
        return "testing";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<WalFactory> walFactories() {
        return List.of(files.walFactory());
    }

    @Override
    public List<StorageFactory> storageFactories() {
        return List.of(files.storageFactory());
    }

    @Override
    public List<PeerTransportFactory> peerTransportFactories() {
        PeerTransportFactory inThisProcess =
                new MemoryPlugin().peerTransportFactories().get(0);
        return List.of(new PeerTransportFactory() {
            @Override
            public String name() {
                return NETWORK;
            }

            @Override
            public List<ConfigKey<?>> configKeys() {
                return inThisProcess.configKeys();
            }

            @Override
            public Optional<SizeBound> messageBytesMax() {
                return inThisProcess.messageBytesMax();
            }

            @Override
            public boolean listensOnSockets() {
                return inThisProcess.listensOnSockets();
            }

            @Override
            public PeerTransport create(Config config, PeerContext context) {
                runtime = context.runtime();
                context.listenUrls().forEach(url -> network.register(member, url));
                if (context.clusterId() != 0) {
                    network.register(member, context.memberId());
                }
                return new NetworkedPeers(member, network, inThisProcess.create(config, context), context.runtime());
            }
        });
    }

    /** The simulated disk; used only if the log is in memory. */
    Disk disk() {
        return disk;
    }

    /** Pauses the running server until {@link Standstill#end} is called on the result. */
    Standstill pause() {
        return Standstill.of(Objects.requireNonNull(runtime));
    }

    /** Halts the running server immediately: it sends no more responses and writes nothing. */
    void halt() {
        NodeRuntime running = runtime;
        if (running != null) {
            running.halt("the test has killed this member", new CancellationException());
        }
    }
}
