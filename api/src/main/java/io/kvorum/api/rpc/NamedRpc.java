package io.kvorum.api.rpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.Answer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Calls an RPC with messages of the caller's own classes, which it converts through their bytes. */
record NamedRpc<S, Q extends Message, R>(Rpc<S, Q, R> rpc, S service) {
    <A> void unary(RequestContext context, Message request, Parser<A> response, Reply<A> reply) {
        Reply<R> converting =
                Reply.of(result -> convert(result, response, reply::fail).ifPresent(reply::complete), reply::fail);
        own(request, reply::fail)
                .ifPresent(own -> ((Rpc.Unary<S, Q, R>) rpc.call()).call(service, context, own, converting));
    }

    <A> void serverStream(RequestContext context, Message request, Parser<A> response, Sink<A> sink) {
        own(request, sink::fail)
                .ifPresent(own -> ((Rpc.ServerStream<S, Q, R>) rpc.call())
                        .call(service, context, own, new Responses<>(response, sink)));
    }

    <A> ClientStream<Message> bothWays(RequestContext context, Parser<A> response, Sink<A> sink) {
        Responses<R, A> responses = new Responses<>(response, sink);
        ClientStream<Q> stream = ((Rpc.BothWays<S, Q, R>) rpc.call()).open(service, context, responses);
        return new Requests<>(stream, request -> own(request, responses::fail));
    }

    @SuppressWarnings("unchecked") // a message gives the parser of its own type
    private Optional<Q> own(Message request, Consumer<KvorumException> onMismatch) {
        return convert(request, (Parser<Q>) rpc.request().getParserForType(), onMismatch);
    }

    private static <M> Optional<M> convert(Object message, Parser<M> parser, Consumer<KvorumException> onMismatch) {
        byte[] bytes = message instanceof Answer<?> answer ? answer.toByteArray() : ((Message) message).toByteArray();
        try {
            return Optional.of(parser.parseFrom(bytes));
        } catch (InvalidProtocolBufferException mismatch) {
            onMismatch.accept(KvorumException.withText(
                    StatusCode.INTERNAL,
                    "a message has another type than the method: " + mismatch.getMessage(),
                    Retry.NEVER));
            return Optional.empty();
        }
    }

    /** The requests of a stream that could not be opened. */
    static ClientStream<Message> closed() {
        return new ClientStream<>() {
            @Override
            public void request(Message request) {}

            @Override
            public void halfClose() {}

            @Override
            public void close() {}
        };
    }

    private record Requests<Q>(ClientStream<Q> stream, Function<Message, Optional<Q>> convert)
            implements ClientStream<Message> {
        @Override
        public void request(Message request) {
            convert.apply(request).ifPresentOrElse(stream::request, stream::close);
        }

        @Override
        public void halfClose() {
            stream.halfClose();
        }

        @Override
        public void close() {
            stream.close();
        }

        @Override
        public boolean hasDemand() {
            return stream.hasDemand();
        }

        @Override
        public void onDemand(Runnable signal) {
            stream.onDemand(signal);
        }
    }

    /** Synchronised, because a request of the wrong type ends the stream on the caller's thread. */
    private static final class Responses<R, A> implements Sink<R> {
        private final Parser<A> parser;
        private final Sink<A> sink;
        private boolean ended;

        Responses(Parser<A> parser, Sink<A> sink) {
            this.parser = parser;
            this.sink = sink;
        }

        @Override
        public synchronized boolean offer(R response) {
            return !ended
                    && convert(response, parser, this::fail).filter(sink::offer).isPresent();
        }

        @Override
        public boolean isReady() {
            return sink.isReady();
        }

        @Override
        public void onReady(Runnable signal) {
            sink.onReady(signal);
        }

        @Override
        public void complete() {
            if (markEnded()) {
                sink.complete();
            }
        }

        @Override
        public void fail(KvorumException failure) {
            if (markEnded()) {
                sink.fail(failure);
            }
        }

        private synchronized boolean markEnded() {
            boolean first = !ended;
            ended = true;
            return first;
        }
    }
}
