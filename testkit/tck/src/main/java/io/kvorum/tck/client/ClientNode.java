package io.kvorum.tck.client;

import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** A node for transport tests: a client memory budget, an offset clock, scripted services, and the transport. */
final class ClientNode implements AutoCloseable {
    static final int REQUEST_BYTES_MAX = 64 * 1024;

    private static final long MEMORY_BYTES = 64 << 20;

    private final MemoryBudget memory = new MemoryBudget(MEMORY_BYTES);
    private final ScriptedServices services = new ScriptedServices();
    private final NodeClock clock;
    private final ThreadedRuntime runtime;
    private final FixedClientContext context;
    private final ClientTransport transport;

    ClientNode(ClientTransportFactory factory, Config config, int port, Path directory, boolean pausedClock) {
        clock = new NodeClock(pausedClock);
        runtime = new ThreadedRuntime(directory, memory, clock);
        context =
                new FixedClientContext(runtime, List.of(Endpoint.plain("http://127.0.0.1:" + port)), REQUEST_BYTES_MAX);
        transport = factory.create(
                config, new OverwritingContext(context, runtime, context.endpoints(), REQUEST_BYTES_MAX));
    }

    ClientTransport transport() {
        return transport;
    }

    ScriptedServices services() {
        return services;
    }

    MemoryBudget memory() {
        return memory;
    }

    NodeClock clock() {
        return clock;
    }

    /** Lets a transport without connections notice that its clients have gone. No effect on other transports. */
    void expireTimeouts() {
        clock.resumeAfter(Duration.ofHours(1));
    }

    void delayLanes(RandomGenerator random) {
        runtime.delayLanes(random);
    }

    ClientNode serve() {
        transport.bind();
        transport.serve(services.builder().build());
        return this;
    }

    @Override
    public void close() {
        transport.close();
        context.close();
        runtime.close();
    }
}
