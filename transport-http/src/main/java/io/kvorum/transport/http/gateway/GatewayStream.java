package io.kvorum.transport.http.gateway;

import com.google.protobuf.MessageLite;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.Answer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.transport.http.exchange.GatewayErrors;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpOutput;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.exchange.PartedAnswer;
import io.kvorum.transport.http.json.AnyTypes;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.MessageWriter;
import io.kvorum.transport.netty.CountedCall;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * A stream of answers as lines of JSON (H50, H54, H62). One element is on its way at a time, in parts as the client takes
 * them; the next one is taken when it has left. Everything but the sink's own methods runs on the event loop.
 */
final class GatewayStream<T> implements Sink<T> {
    private static final int PART_BYTES = 32 * 1024;

    /** Elements up to this size are covered by the fixed cost of a request. */
    private static final int FREE_BYTES = 2 * 1024;

    private static final long RETRY_SECONDS = 1;

    private final HttpExchange exchange;
    private final BytesForm form;
    private final AnyTypes types;
    private final CountedCall counted;
    private volatile boolean busy;

    /** Memory for the element under way, or for the one that waited for it. Belongs to the event loop while {@link #busy}. */
    private long taken;

    private volatile Runnable signal = () -> {};
    private HttpOutput out;
    private MessageWriter element;
    private Runnable endAction = () -> {};
    private KvorumException failure;
    private boolean ending;
    private boolean over;

    GatewayStream(HttpExchange exchange, RequestContext context, Clock clock, CountedCall counted, AnyTypes types) {
        this.types = types;
        this.counted = counted;
        this.exchange = exchange;
        this.form = Gateway.form(exchange);
        exchange.onDrain(() -> end(ErrorCode.STOPPED.exception()));
        context.onCancel(() -> exchange.home()
                .execute(() -> end(
                        clock.nanoseconds() >= context.deadlineNanos()
                                ? ErrorCode.CONTEXT_DEADLINE_EXCEEDED.exception()
                                : ErrorCode.CONTEXT_CANCELED.exception())));
    }

    /** Sets what to do when nothing more can be sent; at once if that is so. */
    void onEnd(Runnable action) {
        endAction = action;
        if (over) {
            action.run();
        }
    }

    @Override
    public boolean offer(T next) {
        if (busy) {
            return false;
        }
        busy = true;
        if (!reserve(cost(next))) {
            return false;
        }
        exchange.home().execute(() -> begin(next));
        return true;
    }

    /** The element itself, and the part of its JSON that waits for the client. */
    private long cost(T next) {
        long bytes = next instanceof Answer<?> answer ? answer.encodedSize() : ((MessageLite) next).getSerializedSize();
        return bytes <= FREE_BYTES
                ? 0
                : Math.min(
                        bytes + Math.min(2 * bytes, 2 * PART_BYTES),
                        exchange.memory().largest());
    }

    /** Returns false if there is no memory now; the ready signal follows when there is. */
    private boolean reserve(long bytes) {
        if (bytes <= taken) {
            return true;
        }
        release();
        if (exchange.memory().take(bytes)) {
            taken = bytes;
            return true;
        }
        if (!exchange.memory().takeLater(bytes, () -> exchange.home().execute(() -> granted(bytes)))) {
            exchange.home().schedule(() -> granted(0), RETRY_SECONDS, TimeUnit.SECONDS);
        }
        return false;
    }

    private void granted(long bytes) {
        if (!over) {
            taken = bytes;
            busy = false;
            signal.run();
        }
    }

    private void release() {
        if (taken != 0) {
            exchange.memory().give(taken);
            taken = 0;
        }
    }

    @Override
    public boolean isReady() {
        return !busy;
    }

    @Override
    public void onReady(Runnable newSignal) {
        signal = newSignal;
    }

    @Override
    public void complete() {
        exchange.home().execute(() -> end(null));
    }

    @Override
    public void fail(KvorumException reason) {
        exchange.home().execute(() -> end(reason));
    }

    private void begin(T next) {
        if (over || !hasBegun(HttpStatus.OK)) {
            return;
        }
        counted.sent();
        element = new MessageWriter(next, form, types);
        write("{\"result\":");
    }

    /** The head leaves with the first line (H54). */
    private boolean hasBegun(HttpStatus status) {
        if (out == null) {
            out = exchange.beginStream();
            if (out == null) {
                return false;
            }
            out.begin(new HttpAnswer(status, JsonAnswer.headers(form), new byte[0]));
        }
        return true;
    }

    /** One part, and then whoever else waits for the event loop has his turn. */
    private void write(String before) {
        ByteBuf part = out.buffer();
        part.writeCharSequence(before, StandardCharsets.US_ASCII);
        boolean more = PartedAnswer.write(element::writeTo, part, PART_BYTES, out);
        if (!more) {
            part.writeCharSequence("}\n", StandardCharsets.US_ASCII);
        }
        out.part(part);
        // Not merely when there is room: the connection's buffer is not charged to the call, so it holds one part at
        // most.
        out.whenFlushed(() -> exchange.home().execute(more ? this::goOn : this::written));
    }

    private void goOn() {
        if (!over) {
            write("");
        }
    }

    private void written() {
        if (over) {
            return;
        }
        element = null;
        release();
        if (ending) {
            finish();
        } else {
            busy = false;
            signal.run();
        }
    }

    /** @param reason null if the service has said all */
    private void end(KvorumException reason) {
        if (!ending) {
            ending = true;
            failure = reason;
            counted.handled(reason == null ? StatusCode.OK : reason.status());
        }
        // What is on its way to a client that has gone never leaves.
        if (!over && (element == null || !exchange.isOpen())) {
            finish();
        }
    }

    private void finish() {
        over = true;
        busy = true;
        if (exchange.isOpen() && hasBegun(failure == null ? HttpStatus.OK : HttpStatus.of(failure.status()))) {
            if (failure != null) {
                ByteBuf line = out.buffer();
                line.writeCharSequence(GatewayErrors.line(failure), StandardCharsets.UTF_8);
                out.part(line);
            }
            exchange.endStream();
        }
        endAction.run();
    }
}
