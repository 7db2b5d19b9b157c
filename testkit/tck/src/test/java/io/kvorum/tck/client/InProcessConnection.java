package io.kvorum.tck.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Both ends of a connection of {@link InProcessTransport}: one call at a time, or a watch. */
final class InProcessConnection implements TransportClient {
    /** What the server says; neither value nor error if it hangs up. */
    record Said(String value, KvorumException error, Runnable taken) {}

    private static final Said HANGS_UP = new Said(null, null, () -> {});

    private final InProcessTransport transport;
    private final NodeRuntime runtime;
    private final BlockingQueue<Said> said = new LinkedBlockingQueue<>();
    private Optional<String> token = Optional.empty();
    private Optional<Duration> timeout = Optional.empty();
    private Runnable early = () -> {};
    private final Semaphore demand = new Semaphore(0);
    private ClientCall call;
    private WatchStream watch;
    private InProcessSink sink;

    InProcessConnection(InProcessTransport transport) {
        this.transport = transport;
        this.runtime = transport.context().runtime();
    }

    private ClientCall newCall() {
        Optional<String> sender = token;
        long deadline = timeout.map(limit -> runtime.clock().nanoseconds() + limit.toNanos())
                .orElse(ClientCall.NO_DEADLINE);
        return new ClientCall(runtime.clientMemory(), "in-process", Runnable::run) {
            @Override
            public Optional<String> token() {
                return sender;
            }

            @Override
            public long deadlineNanos() {
                return deadline;
            }
        };
    }

    @Override
    public void put(String key, String value) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        ask(
                put.getSerializedSize(),
                (asked, kv) -> kv.put(asked, put, reply(asked).from(done -> "")));
    }

    @Override
    public void get(String key) {
        RangeRequest get =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        ask(
                get.getSerializedSize(),
                (asked, kv) -> kv.range(
                        asked,
                        get,
                        reply(asked)
                                .from(found -> found.rows().isEmpty()
                                        ? ""
                                        : Rows.value(found.rows().get(0)).toStringUtf8())));
    }

    private Reply<String> reply(ClientCall asked) {
        return Reply.of(value -> answer(asked, value, null), error -> answer(asked, null, error));
    }

    private void ask(int bytes, BiConsumer<ClientCall, Kv> method) {
        ClientCall asked = newCall();
        synchronized (this) {
            if (transport.services() == null) {
                early = () -> ask(bytes, method);
                return;
            }
            call = asked;
        }
        Optional<Kv> kv = transport.services().find(Kv.class);
        int most = transport.context().requestBytesMax() + ClientTransportContext.MESSAGE_OVERHEAD;
        if (kv.isEmpty()) {
            answer(asked, null, KvorumException.withText(StatusCode.UNIMPLEMENTED, "no keys here", Retry.NEVER));
        } else if (bytes > most) {
            answer(asked, null, KvorumException.messageTooLarge(bytes, most));
        } else if (!asked.memory().take(bytes)) {
            answer(asked, null, ErrorCode.TOO_MANY_REQUESTS.exception());
        } else {
            timeout.ifPresent(limit -> runtime.schedule(runtime.lane("deadlines", 8), limit, () -> expire(asked)));
            method.accept(asked, kv.get());
        }
    }

    private void expire(ClientCall asked) {
        asked.cancel();
        answer(asked, null, ErrorCode.CONTEXT_DEADLINE_EXCEEDED.exception());
    }

    private synchronized void answer(ClientCall asked, String value, KvorumException error) {
        if (asked == call) {
            call = null;
            asked.memory().leave(value == null ? 0 : value.length());
            said.add(new Said(value, error, asked::end));
            notifyAll();
        }
    }

    /** The services are there. */
    void begin() {
        Runnable first;
        synchronized (this) {
            first = early;
            early = () -> {};
        }
        first.run();
    }

    @Override
    public void watch(String key) {
        sink = new InProcessSink(said);
        call = newCall();
        watch = transport.services().find(Watch.class).orElseThrow().open(call, sink);
    }

    @Override
    public void addWatcher(String key) throws IOException {
        if (watch == null) {
            watch(key);
            watch.onDemand(demand::release);
        }
        while (!watch.hasDemand()) {
            demand.acquireUninterruptibly();
            if (said.contains(HANGS_UP)) {
                throw new IOException("the server has hung up");
            }
        }
        watch.request(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // that very message is the last one
    public String read() throws IOException {
        try {
            Said next = said.take();
            next.taken().run();
            if (next == HANGS_UP) {
                said.add(next);
                throw new IOException("the server has hung up");
            }
            if (next.error() != null) {
                throw next.error();
            }
            return next.value();
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
    }

    @Override
    public void cancel() {
        ClientCall ended;
        synchronized (this) {
            ended = call;
            call = null;
        }
        ended.cancel();
    }

    @Override
    public void useToken(String newToken) {
        token = Optional.of(newToken);
    }

    @Override
    public void useTimeout(Duration newTimeout) {
        timeout = Optional.of(newTimeout);
    }

    /** Ends a watch, and waits for a call to be answered, up to a reading of the machine's clock. */
    synchronized void drain(long endNanos) {
        try {
            if (watch != null) {
                sink.fail(ErrorCode.STOPPED.exception());
            }
            for (long left = 1; watch == null && call != null && left > 0; left = endNanos - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The server's side ends the connection: what was said can still be read. */
    void hangUp() {
        said.add(HANGS_UP);
        demand.release();
        ClientCall ended;
        synchronized (this) {
            ended = call;
            call = null;
        }
        if (ended != null) {
            ended.cancel();
            if (watch != null) {
                sink.close();
                watch.close();
            }
        }
    }

    @Override
    public void close() {
        transport.forget(this);
        hangUp();
        said.forEach(unread -> unread.taken().run());
    }
}
