package io.kvorum.transport.http.v2.key;

import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyNode;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpOutput;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Events for one who waits: the head at once, then each event when it comes (V102, V103). Everything but the sink's own
 * methods runs on the event loop.
 *
 * <p>Bound: {@value #QUEUED_MAX} events that the client has not taken; no more are taken then, and the body ends behind those
 * (V111). The same happens when clients have no memory left for an event.
 */
final class EventStream implements Sink<KeyAnswer> {
    private static final int QUEUED_MAX = 100;

    /** Estimated heap of an event, besides its keys and values. */
    private static final int EVENT_BYTES = 256;

    /** A single event up to this size is covered by the fixed cost of a request. */
    private static final int FREE_BYTES = 4 * 1024;

    /** An event that waits for the client, and the memory that was taken for it. */
    private record Queued(KeyAnswer.Event event, long taken) {}

    private final HttpExchange exchange;
    private final KeyAnswers answers;
    private final AtomicInteger queued = new AtomicInteger();
    private final Queue<Queued> events = new ArrayDeque<>();
    private HttpOutput out;
    private boolean waitingForRoom;
    private boolean ending;
    private boolean over;

    EventStream(HttpExchange exchange, KeyAnswers answers) {
        this.exchange = exchange;
        this.answers = answers;
        exchange.onDrain(this::end);
    }

    @Override
    public boolean offer(KeyAnswer answer) {
        if (answer instanceof KeyAnswer.Event event) {
            int count = queued.incrementAndGet();
            // The first event is shared with the history and all other waiters; only a backlog keeps events alive.
            long bytes = count == 1 ? 0 : EVENT_BYTES + size(event.node()) + size(event.previous());
            if (count > QUEUED_MAX || (bytes != 0 && !exchange.memory().take(bytes))) {
                queued.decrementAndGet();
                return false;
            }
            exchange.home().execute(() -> add(new Queued(event, bytes)));
        } else if (answer instanceof KeyAnswer.Refusal refusal) {
            exchange.answer(answers.error(refusal));
        } else {
            exchange.home().execute(() -> begin(answer.index()));
        }
        return true;
    }

    private static long size(KeyNode node) {
        return node == null
                ? 0
                : node.key().length()
                        + (node.value() == null ? 0L : node.value().length());
    }

    @Override
    public boolean isReady() {
        return queued.get() < QUEUED_MAX;
    }

    @Override
    public void onReady(Runnable signal) {
        // Whoever finds this full gives it up.
    }

    @Override
    public void complete() {
        exchange.home().execute(this::end);
    }

    @Override
    public void fail(KvorumException reason) {
        exchange.answer(answers.error(reason));
    }

    private void begin(long index) {
        out = exchange.beginStream();
        if (out != null) {
            out.begin(answers.head(HttpStatus.OK, index));
            out.part(Unpooled.EMPTY_BUFFER);
            send();
        }
    }

    private void add(Queued event) {
        events.add(event);
        send();
    }

    private void send() {
        while (!waitingForRoom && out != null && !over && !events.isEmpty()) {
            if (!out.hasRoom()) {
                waitingForRoom = true;
                out.whenRoom(() -> {
                    waitingForRoom = false;
                    send();
                });
                return;
            }
            queued.decrementAndGet();
            if (!write(events.remove())) {
                events.clear();
                ending = true;
            }
        }
        if (ending && out != null && !over && events.isEmpty()) {
            over = true;
            // Makes further offers fail, which ends the wait.
            queued.addAndGet(QUEUED_MAX);
            if (exchange.isOpen()) {
                exchange.endStream();
            }
        }
    }

    /** Returns false, and sends nothing, if there is no memory for the event's JSON. */
    private boolean write(Queued next) {
        exchange.memory().give(next.taken());
        ByteBuf part = out.buffer();
        new KeyDocument(next.event(), false).writeTo(part, Integer.MAX_VALUE);
        int bytes = part.capacity();
        if (bytes <= FREE_BYTES && out.isFlushed()) {
            out.part(part);
            return true;
        }
        if (!exchange.memory().take(bytes)) {
            part.release();
            return false;
        }
        out.part(part);
        out.whenFlushed(() -> exchange.memory().give(bytes));
        return true;
    }

    private void end() {
        ending = true;
        send();
    }
}
