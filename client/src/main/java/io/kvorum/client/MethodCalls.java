package io.kvorum.client;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.kvorum.client.http2.Deadline;

/**
 * Calls by the name of their method, such as {@code etcdserverpb.KV/Range}: for programs that pass on what others ask for, and need the
 * streams as they are. Every call throws {@link io.kvorum.client.error.EtcdException} without an answer. Any thread.
 */
public final class MethodCalls {
    private final Calls calls;

    MethodCalls(Calls calls) {
        this.calls = calls;
    }

    /** A call that changes nothing, and is repeated if its answer is lost. */
    public <A> A read(String method, MessageLite request, Parser<A> answers) {
        return calls.read(method, request, answers);
    }

    /** Like {@link #read}, but passes the response to a reader while it arrives, so that it need not fit in memory. */
    public <A> A readIncrementally(String method, MessageLite request, ResponseReader<A> reader) {
        return calls.read(method, request, reader);
    }

    /** A call that may change something. */
    public <A> A change(String method, MessageLite request, Parser<A> answers) {
        return calls.change(method, request, answers);
    }

    /** One request, whose answers are taken one by one. */
    public <A> AnswerStream<A> stream(String method, MessageLite request, Parser<A> answers) {
        return calls.stream(method, request, answers);
    }

    /** Many requests, and answers to them. */
    public <A> Conversation<A> converse(String method, Parser<A> answers) {
        return new Conversation<>(calls, calls.open(method, true, calls.limit(), Deadline.NEVER), answers);
    }
}
