package io.kvorum.tck.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The blocking steps of {@link ClientTransportContract}, each of which fails its test after so many seconds. */
record Waits(int seconds, boolean hasConnections) {
    Duration timeout() {
        return Duration.ofSeconds(seconds);
    }

    String read(TransportClient client) {
        return assertTimeoutPreemptively(timeout(), client::read, "timed out waiting for a response from the server");
    }

    /**
     * Reads a response that may never come. Without a connection that could close, silence for a sixtieth of the timeout, and at least a
     * second, counts as an {@link IOException}. A slow machine can hide a wrong response, but cannot fail a correct transport.
     */
    private String readUnlessRefused(TransportClient client) throws Throwable {
        if (hasConnections) {
            return read(client);
        }
        FutureTask<String> response = new FutureTask<>(client::read);
        Thread reader = new Thread(response, "kit-reader");
        reader.setDaemon(true);
        reader.start();
        try {
            return response.get(Math.max(1, seconds / 60), TimeUnit.SECONDS);
        } catch (TimeoutException silence) {
            throw new IOException("no response", silence);
        } catch (ExecutionException failed) {
            throw failed.getCause();
        }
    }

    /** The error or the silence that the client gets; null if it gets a response. */
    Throwable failure(TransportClient client) {
        return catchThrowable(() -> readUnlessRefused(client));
    }

    boolean isServed(TransportClient client) {
        Throwable failure = failure(client);
        if (failure != null) {
            assertThat(failure).isInstanceOfAny(KvorumException.class, IOException.class);
        }
        return failure == null;
    }

    void assertFails(TransportClient client) {
        assertThat(isServed(client))
                .as("the client receives a response to a call that has ended")
                .isFalse();
    }

    /** Each protocol rejects a request in its own way, possibly by closing the connection while the client still sends. */
    void assertRefused(TransportClient client, ThrowingConsumer<TransportClient> request) {
        Throwable unsent = catchThrowable(() -> assertTimeoutPreemptively(timeout(), () -> request.accept(client)));
        assertThat(unsent == null ? failure(client) : unsent).isInstanceOfAny(KvorumException.class, IOException.class);
    }

    /** Checks that the transport has given up a call, whose service then responds too late. */
    void assertAborted(TransportClient client, RequestContext context, SampleCall.Pending call) {
        if (hasConnections) {
            assertFails(client);
        }
        until(context::cancelled, "the cancellation");
        call.complete("too-late");
        if (!hasConnections) {
            assertFails(client);
        }
    }

    /** Drains with a running clock, on which the transport may measure the limit. */
    void drain(ClientNode node, Duration limit) {
        node.clock().resumeAfter(Duration.ZERO);
        assertTimeoutPreemptively(timeout(), () -> node.transport().drain(limit));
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
