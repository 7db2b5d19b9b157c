package io.kvorum.tck.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.tck.Await;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The blocking steps of {@link ClientTransportContract}, each of which fails its test after so many seconds. */
record Waits(int seconds) {
    Duration timeout() {
        return Duration.ofSeconds(seconds);
    }

    String read(TransportClient client) {
        return assertTimeoutPreemptively(timeout(), client::read, "timed out waiting for a response from the server");
    }

    <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(seconds, TimeUnit.SECONDS);
        assertThat(next).as("the request that reaches the service").isNotNull();
        return next;
    }

    /** Takes the next watch that a client has opened, and confirms its creation. */
    ScriptedWatch nextWatch(ClientNode node) throws InterruptedException {
        ScriptedWatch watch = next(node.services().watches());
        watch.send(WatchAnswer.created(ScriptedServices.HEADER, 0));
        return watch;
    }

    void until(BooleanSupplier condition, String what) {
        Await.until(condition, seconds, what);
    }

    /** Returns whether the transport has accepted the response. */
    boolean send(ScriptedWatch watch, WatchAnswer response) {
        try {
            return watch.send(response, seconds);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
