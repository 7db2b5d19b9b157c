package io.kvorum.spi.client;

import io.kvorum.api.rpc.Services;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Implements {@link ClientTransport#both}. */
record TransportPair(ClientTransport first, ClientTransport second) implements ClientTransport {
    @Override
    public void bind() {
        first.bind();
        second.bind();
    }

    @Override
    public List<String> boundUrls() {
        return Stream.concat(first.boundUrls().stream(), second.boundUrls().stream())
                .toList();
    }

    @Override
    public Encryption encryption(String url) {
        return (first.boundUrls().contains(url) ? first : second).encryption(url);
    }

    @Override
    public boolean countsCalls() {
        return first.countsCalls() && second.countsCalls();
    }

    @Override
    public void beginMonitoring(Services services) {
        first.beginMonitoring(services);
        second.beginMonitoring(services);
    }

    @Override
    public void serve(Services services) {
        first.serve(services);
        second.serve(services);
    }

    @Override
    public void drain(Duration limit) {
        long start = System.nanoTime();
        try {
            first.drain(limit);
        } finally {
            Duration left = limit.minusNanos(System.nanoTime() - start);
            second.drain(left.isNegative() ? Duration.ZERO : left);
        }
    }

    @Override
    public void close() {
        try (second) {
            first.close();
        }
    }
}
