package io.kvorum.benchmarks.http;

import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.ClosedLoop;
import io.kvorum.benchmarks.load.ClosedLoop.Outcome;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Recording;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** Clients that keep one connection each, and send a request as soon as they have a response. */
public record HttpDriver(ClientAddress address, List<Long> serverPids) {
    /** Keeps all clients busy for {@code seconds}. Each sends at least one request, and any status but 2xx is a failure. */
    public Measurement closedLoop(HttpRequests requests, int clients, double seconds) throws InterruptedException {
        try (HttpConnections connections = new HttpConnections(address)) {
            for (byte[] first : requests.first()) {
                run(connections, n -> first, 1, 0);
            }
            return run(connections, requests.of(), clients, seconds);
        }
    }

    private Measurement run(HttpConnections connections, LongFunction<byte[]> requests, int clients, double seconds)
            throws InterruptedException {
        List<Client> all = new ArrayList<>();
        while (all.size() < clients) {
            all.add(new Client(connections, requests));
        }
        Recording recording = new Recording(serverPids);

        return ClosedLoop.run(all, recording, recording.during(seconds).or(n -> n < clients));
    }

    private static final class Client extends ClosedLoop.Connection {
        private final LongFunction<byte[]> requests;
        private final Channel connection;
        private Outcome outcome = Outcome.FAILED;

        Client(HttpConnections connections, LongFunction<byte[]> requests) throws InterruptedException {
            this.requests = requests;
            this.connection = connections
                    .connect(this::receive, () -> end(Outcome.DISCONNECTED))
                    .sync()
                    .channel();
        }

        @Override
        protected void write(long number) {
            HttpConnections.send(connection, requests.apply(number));
        }

        private void receive(HttpObject part) {
            if (part instanceof HttpResponse response) {
                outcome = response.status().code() / 100 == 2 ? Outcome.SUCCEEDED : Outcome.FAILED;
            }
            if (part instanceof LastHttpContent) {
                end(outcome);
            }
        }
    }
}
