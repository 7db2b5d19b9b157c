package io.kvorum.benchmarks.http;

import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Recording;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Many clients that wait for the same key, each on a connection of its own, until it is written once. */
public final class WaitingClients implements AutoCloseable {
    private static final long SECONDS_MAX = 120;
    /** Connections that are being made: fewer than any server has room for before it accepts them. */
    private static final int AT_ONCE = 100;

    private final HttpConnections connections;
    private final Waiting waiting;
    private final int count;
    private final CountDownLatch accepted;
    private final CountDownLatch woken;
    private volatile Recording recording;

    public WaitingClients(ClientAddress address, Waiting waiting, int count) {
        this.connections = new HttpConnections(address);
        this.waiting = waiting;
        this.count = count;
        this.accepted = new CountDownLatch(count);
        this.woken = new CountDownLatch(count);
    }

    /** Connects all, and returns when the server has told each that it waits. */
    public void open() throws InterruptedException {
        for (int opened = 0; opened < count; opened += AT_ONCE) {
            List<ChannelFuture> next = IntStream.range(opened, Math.min(count, opened + AT_ONCE))
                    .mapToObj(i -> connections.connect(new Client()::receive, () -> {}))
                    .toList();
            for (ChannelFuture connected : next) {
                HttpConnections.send(connected.sync().channel(), waiting.request());
            }
        }
        if (!accepted.await(SECONDS_MAX, TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    accepted.getCount() + " of " + count + " clients were not told that they wait: " + waiting);
        }
    }

    /** Writes once; latencies are those from the write to each client's event, failures are clients without one. */
    public Measurement wake(List<Long> serverPids) throws InterruptedException {
        Channel writer = connections.connect(part -> {}, () -> {}).sync().channel();
        recording = new Recording(serverPids);
        HttpConnections.send(writer, waiting.write());
        woken.await(SECONDS_MAX, TimeUnit.SECONDS);
        long ended = System.nanoTime();
        recording.failures(woken.getCount());
        return recording.end(ended);
    }

    @Override
    public void close() {
        connections.close();
    }

    private final class Client {
        private int lines;

        void receive(HttpObject part) {
            if (part instanceof HttpResponse response
                    && response.status().code() == 200
                    && waiting.linesBefore() == 0) {
                accepted.countDown();
            }
            if (part instanceof HttpContent body) {
                body.content()
                        .toString(StandardCharsets.ISO_8859_1)
                        .chars()
                        .filter(character -> character == '\n')
                        .forEach(lineEnd -> line());
            }
        }

        private void line() {
            lines++;
            if (lines == waiting.linesBefore()) {
                accepted.countDown();
            } else if (lines == waiting.linesBefore() + 1) {
                recording.success(recording.begun(), System.nanoTime());
                woken.countDown();
            }
        }
    }
}
