package io.kvorum.benchmarks.interfaces;

import com.google.common.base.Preconditions;
import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Makes RPCs, and times each under its method's name, from the encoded request to the arrival of the last response.
 *
 * @param token empty for anonymous calls
 */
record Caller(Wire wire, String token, Timer timer) {
    private static final Map<String, Rpc<?, ?, ?>> RPCS =
            Maps.uniqueIndex(EtcdRpcs.ALL, rpc -> rpc.method().getName());

    Caller withToken(String other) {
        return new Caller(wire, other, timer);
    }

    boolean serves(String method) {
        return wire.serves(rpc(method));
    }

    /** Discards the responses. */
    void call(String method, Message.Builder request) throws IOException {
        exchange(method, request, response -> false);
    }

    /** Merges the responses into the builder after the call has ended, and returns it. */
    <B extends Message.Builder> B call(String method, Message.Builder request, B response) throws IOException {
        List<Wire.Response> responses = new ArrayList<>();
        exchange(method, request, one -> !responses.add(one));
        for (Wire.Response one : responses) {
            one.mergeInto(response);
        }
        return response;
    }

    /** Decodes each response into the builder, and cancels the stream when the predicate accepts it. */
    <B extends Message.Builder> void stream(String method, Message.Builder request, B response, Predicate<B> isLast)
            throws IOException {
        exchange(method, request, one -> {
            try {
                one.mergeInto(response.clear());
            } catch (IOException malformed) {
                throw new UncheckedIOException(malformed);
            }
            return isLast.test(response);
        });
        Preconditions.checkState(isLast.test(response), "the stream of %s has ended too early", method);
    }

    private void exchange(String method, Message.Builder request, Predicate<Wire.Response> isLast) throws IOException {
        Wire.Exchange exchange = wire.encode(rpc(method), request.build(), token);
        AtomicLong arrival = new AtomicLong();
        long sent = System.nanoTime();
        exchange.run(response -> {
            arrival.set(System.nanoTime());
            return isLast.test(response);
        });
        Preconditions.checkState(arrival.get() != 0, "%s has sent no response", method);
        timer.add(method, (arrival.get() - sent) / 1e9);
    }

    private static Rpc<?, ?, ?> rpc(String method) {
        return Objects.requireNonNull(RPCS.get(method), method);
    }
}
