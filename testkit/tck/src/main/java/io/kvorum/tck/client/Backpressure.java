package io.kvorum.tck.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.answer.WatchAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The tests of {@link ClientTransportContract} that fill a stream: towards the client (CLI-3), and towards the service (CLI-13). */
record Backpressure(ClientNode node, Waits waits, Callable<TransportClient> clients, OtherCall otherCall) {
    private static final int EVENT_BYTES = 256 * 1024;
    private static final int BUFFERED_BYTES_MAX = 64 << 20;
    private static final int COUNTER_DIGITS = 8;

    /** A unary call of another client. */
    interface OtherCall {
        void assertServed() throws IOException;
    }

    void checkSlowReader(int valueBytesMax) throws Exception {
        TransportClient slow = clients.call();
        slow.watch("k");
        ScriptedWatch slowWatch = waits.nextWatch(node);
        String padding = "x".repeat(Math.min(EVENT_BYTES, valueBytesMax - COUNTER_DIGITS));
        int taken = 0;
        // After a second without a ready signal, the stream counts as full. If it was only slow, the client just has
        // less to read later.
        while (slowWatch.send(ScriptedWatch.change("k", taken + padding), 1)) {
            taken++;
            assertThat(taken)
                    .as("data buffered for a client that does not read")
                    .isLessThan(BUFFERED_BYTES_MAX / padding.length());
        }
        TransportClient fast = clients.call();
        fast.watch("k");
        ScriptedWatch fastWatch = waits.nextWatch(node);
        for (int i = 0; i < 20; i++) {
            fastWatch.send(ScriptedWatch.change("k", "v" + i));
            assertThat(waits.read(fast)).isEqualTo("v" + i);
        }
        otherCall.assertServed();
        WatchAnswer refused = ScriptedWatch.change("k", "last");
        CompletableFuture<Boolean> last =
                CompletableFuture.supplyAsync(() -> waits.send(slowWatch, refused), task -> new Thread(task).start());
        for (int i = 0; i < taken; i++) {
            assertThat(waits.read(slow).equals(i + padding)).as("change %d", i).isTrue();
        }
        assertThat(waits.read(slow)).isEqualTo("last");
        assertThat(last.get(waits.seconds(), TimeUnit.SECONDS)).isTrue();
    }

    void checkStreamWithoutDemand() throws Exception {
        TransportClient client = clients.call();
        client.addWatcher("first");
        ScriptedWatch watch = waits.next(node.services().watches());
        waits.next(watch.calls());
        watch.setDemand(0);
        Optional<InputStream> acknowledgements = client.acknowledgements();
        acknowledgements.ifPresent(RequestFlood::discard);
        confirmIf(acknowledgements.isPresent(), watch, 0);
        RequestFlood flood = RequestFlood.start(client);
        assertThat(flood.stalls())
                .as("the client is blocked because the server has stopped reading")
                .isTrue();
        assertThat(watch.calls().size()).as("requests passed on without demand").isZero();
        otherCall.assertServed();

        watch.setDemand(1);
        assertThat(waits.next(watch.calls())).isEqualTo("CREATE_REQUEST");
        int rest = flood.stop() - 1;
        confirmIf(acknowledgements.isPresent(), watch, 1);
        watch.setDemand(rest);
        for (int i = 0; i < rest; i++) {
            assertThat(waits.next(watch.calls()))
                    .as("request %d after the pause", i)
                    .isEqualTo("CREATE_REQUEST");
            confirmIf(acknowledgements.isPresent(), watch, i + 2L);
        }
        assertThat(watch.unwantedRequests())
                .as("requests passed on without demand")
                .isZero();
    }

    private static void confirmIf(boolean clientReads, ScriptedWatch watch, long watchId) throws InterruptedException {
        if (clientReads) {
            watch.send(WatchAnswer.created(ScriptedServices.HEADER, watchId));
        }
    }
}
