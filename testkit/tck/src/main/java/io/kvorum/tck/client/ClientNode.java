package io.kvorum.tck.client;

import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.ThreadedRuntime;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A node for transport tests: a client memory budget, an offset clock, scripted services, and the transport. */
final class ClientNode implements AutoCloseable {
    static final int REQUEST_BYTES_MAX = 64 * 1024;

    private static final long MEMORY_BYTES = 64 << 20;

    /** One hour ahead, to detect a transport that reads the system clock instead. */
    private static final Clock CLOCK = new Clock() {
        @Override
        public long nanoseconds() {
            return System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        }

        @Override
        public long wallMilliseconds() {
            return System.currentTimeMillis();
        }
    };

    private final MemoryBudget memory = new MemoryBudget(MEMORY_BYTES);
    private final ScriptedServices services = new ScriptedServices();
    private final ThreadedRuntime runtime;
    private final FixedClientContext context;
    private final ClientTransport transport;

    ClientNode(ClientTransportFactory factory, Config config, int port, Path directory) {
        runtime = new ThreadedRuntime(directory, memory, CLOCK);
        context =
                new FixedClientContext(runtime, List.of(Endpoint.plain("http://127.0.0.1:" + port)), REQUEST_BYTES_MAX);
        transport = factory.create(config, context);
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

    Clock clock() {
        return CLOCK;
    }

    ClientNode serve() {
        transport.bind();
        transport.serve(services.builder().build());
        return this;
    }

    /** Where the transport listens. */
    URI url() {
        return URI.create(transport.boundUrls().get(0));
    }

    @Override
    public void close() {
        transport.close();
        context.close();
        runtime.close();
    }
}
