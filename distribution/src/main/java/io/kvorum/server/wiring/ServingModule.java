package io.kvorum.server.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.kvorum.api.rpc.Services;
import io.kvorum.engine.Engine;
import io.kvorum.server.bootstrap.Birth;
import io.kvorum.server.bootstrap.NameService;
import io.kvorum.server.bootstrap.Rejoin;
import io.kvorum.server.clients.ClientPort;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.interception.Interceptors;
import io.kvorum.server.peers.PeerAdmission;
import io.kvorum.server.peers.PeerInquiry;
import io.kvorum.server.peers.PeerPortHold;
import io.kvorum.server.peers.Removal;
import io.kvorum.server.peers.RemovedMemberException;
import io.kvorum.server.runtime.ClientMemory;
import io.kvorum.server.runtime.JvmMetrics;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.ProcessMetrics;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.file.Path;

/** What a member has that serves clients, besides what every one has: all processors, ports and interceptors. */
final class ServingModule extends AbstractModule {
    private final NameService names;
    private final Clock clock;
    private final Rejoin rejoin;

    ServingModule(NameService names, Clock clock, Rejoin rejoin) {
        this.rejoin = rejoin;
        this.names = names;
        this.clock = clock;
    }

    @Provides
    Rejoin rejoin() {
        return rejoin;
    }

    @Provides
    @Singleton
    ThreadedNodeRuntime runtime(Configuration configuration, OpenResources resources) {
        ThreadedNodeRuntime runtime = resources.opened(
                "runtime",
                new ThreadedNodeRuntime(
                        Path.of(configuration.dataDirectory()),
                        Runtime.getRuntime().availableProcessors(),
                        ClientMemory.budget(configuration.get(PartSettings.CLIENT_MEMORY_BYTES)),
                        clock));
        ProcessMetrics.register(runtime);
        JvmMetrics.register(runtime);
        ClientMemory.register(runtime);
        return runtime;
    }

    @Provides
    @Singleton
    Interceptors interceptors(Configuration configuration, NodeRuntime runtime, OpenResources resources) {
        return Interceptors.open(configuration, runtime, resources);
    }

    /** The services for transports and embedding programs. Available once the engine has started. */
    @Provides
    @Singleton
    Services services(Engine engine, Authenticators authenticators, Interceptors interceptors) {
        return authenticators.before(interceptors, engine).wrap(engine.services(), engine::userOf);
    }

    @Provides
    @Singleton
    Authenticators authenticators(Configuration configuration, NodeRuntime runtime, OpenResources resources) {
        return Authenticators.open(configuration, runtime, resources);
    }

    @Provides
    @Singleton
    ClientPort clients(Configuration configuration, NodeRuntime runtime, OpenResources resources) {
        return ClientPort.bind(configuration, runtime, resources);
    }

    @Provides
    @Singleton
    PeerPortHold peerPort(Configuration configuration, OpenResources resources) {
        return resources.opened("hold of the port for members", PeerPortHold.take(configuration));
    }

    @Provides
    @Singleton
    Birth birth(Configuration configuration, DataDirectory directory, PeerPortHold ports) {
        try (PeerInquiry inquiry = new PeerInquiry(configuration, directory.root())) {
            return rejoin.birth(directory, names, inquiry, new PeerAdmission(configuration, ports))
                    .orElseThrow(() -> {
                        Removal.log();
                        return new RemovedMemberException();
                    });
        }
    }
}
