package io.kvorum.transport.grpc.http2;

import com.google.protobuf.MessageLite;
import io.kvorum.api.error.StatusCode;
import io.kvorum.transport.grpc.connection.CallArrival;
import io.kvorum.transport.grpc.connection.CallConnection;
import io.kvorum.transport.grpc.connection.PeerName;
import io.kvorum.transport.grpc.wire.Exchange;
import io.kvorum.transport.grpc.wire.ServedMethod;
import io.kvorum.transport.netty.CallAccount;
import io.kvorum.transport.netty.ConnectionMemory;
import io.kvorum.transport.netty.tls.ConnectionSecurity;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client's connection: its streams, and what they share. On its event loop. */
final class GrpcConnection implements CallConnection, FrameReader.Receiver {
    /** Room for a large request without waiting for the client's round trips; for a stream, and for all of them together. */
    static final int WINDOW_BYTES = 2 * 1024 * 1024;

    /** The pings of the server: one asks whether the client is there, one whether it knows that the server leaves. */
    private static final byte[] ARE_YOU_THERE = {0, 0, 0, 0, 0, 0, 0, 1};

    private static final byte[] LEAVING = {0, 0, 0, 0, 0, 0, 0, 2};

    private final Channel channel;
    private final EventLoop loop;
    private final ServedCalls calls;
    private final ConnectionRules rules;
    private final ConnectionMemory memory;
    private final ConnectionSecurity security;
    private final HeaderReader headerReader;
    private final AnswerHeaders answerHeaders = new AnswerHeaders();
    private final Misuse misuse;
    private final PingRules pings;
    private final KeepAlive keepAlive;
    private final ConnectionWriter writer;
    private final Deadlines deadlines;
    private final IntObjectMap<ServedStream> streams = new IntObjectHashMap<>(4);
    private @Nullable CallArrival begun;

    /** Headers of the last call; the next one mostly has the same. */
    private @Nullable RequestHeaders lastHeaders;

    private @Nullable ServedMethod<?, ?> lastMethod;

    private int lastId;
    private int streamWindow = Frames.USUAL_WINDOW;
    private int unreturned;
    private boolean greeted;
    private boolean closed;

    /** No more calls are taken, as the client knows. */
    private boolean leaving;

    GrpcConnection(Channel channel, ServedCalls calls, ConnectionRules rules) {
        this.channel = channel;
        this.loop = channel.eventLoop();
        this.calls = calls;
        this.rules = rules;
        this.memory = ConnectionMemory.of(channel);
        this.security = ConnectionSecurity.of(channel);
        this.headerReader = new HeaderReader(rules.headerBytesMax());
        this.misuse = new Misuse(memory, rules.resetsMax(), rules.resetsTime());
        this.pings = new PingRules(rules.pingDistance());
        this.writer = new ConnectionWriter(channel, pings);
        this.deadlines = new Deadlines(streams.values(), loop, rules.clock());
        this.keepAlive = new KeepAlive(channel, rules, () -> ping(ARE_YOU_THERE));
    }

    /** Says what this side wants. */
    void begin() {
        output().settings(rules.streamsMax(), WINDOW_BYTES, rules.headerBytesMax());
        output().number(Frames.WINDOW_UPDATE, 0, WINDOW_BYTES - Frames.USUAL_WINDOW);
        writer.flush();
        keepAlive.begin();
    }

    FrameOutput output() {
        return writer.output();
    }

    ConnectionWriter writer() {
        return writer;
    }

    KeepAlive keepAlive() {
        return keepAlive;
    }

    AnswerHeaders answerHeaders() {
        return answerHeaders;
    }

    ByteBufAllocator allocator() {
        return channel.alloc();
    }

    boolean inEventLoop() {
        return loop.inEventLoop();
    }

    String peerAddress() {
        return PeerName.of(channel.remoteAddress());
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return security.certificateChain();
    }

    boolean isEncrypted() {
        return security.encrypted();
    }

    @Override
    public ConnectionMemory memory() {
        return memory;
    }

    @Override
    public void countWasted() {
        misuse.wasted();
    }

    @Override
    public void begin(CallArrival call) {
        begun = call;
        misuse.called();
    }

    /** What was given to {@link #begin(CallArrival)} just before. */
    CallArrival begunCall() {
        return Objects.requireNonNull(begun);
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void headers(int id, byte[] bytes, int from, int to, boolean last) throws BrokenConnectionException {
        RequestHeaders headers = headerReader.read(bytes, from, to);
        expectGreeting();
        if (id <= lastId) {
            ServedStream stream = streams.get(id);
            if (stream == null) {
                misuse.idle();
            } else if (last) {
                stream.halfClose();
            }
            return;
        }
        if ((id & 1) == 0) {
            throw new BrokenConnectionException(Http2Error.PROTOCOL_ERROR, "a stream that is not the client's");
        }
        misuse.demanded(channel.bytesBeforeWritable());
        lastId = id;
        misuse.useful();
        if (headers == null) {
            misuse.wasted();
            refuse(id, new Refusal(431, StatusCode.INTERNAL, "too many headers"), last);
        } else if (leaving || streams.size() >= rules.streamsMax()) {
            misuse.wasted();
            reset(id, Http2Error.REFUSED_STREAM);
        } else {
            open(id, headers, last);
        }
    }

    private void open(int id, RequestHeaders headers, boolean last) {
        if (headers != lastHeaders) {
            if (isEncrypted() && calls.isForHttp(headers)) {
                openHttp(id, headers, last);
                return;
            }
            Refusal refusal = calls.refusal(headers);
            if (refusal != null) {
                refuse(id, refusal, last);
                return;
            }
            lastHeaders = headers;
            lastMethod = calls.find(Objects.requireNonNull(headers.path).value());
        }
        long timeout = headers.timeout == null ? Exchange.UNLIMITED : CallTimeout.nanos(headers.timeout.value());
        if (timeout == CallTimeout.MALFORMED) {
            refuse(id, new Refusal(200, StatusCode.INTERNAL, "malformed grpc-timeout"), last);
            return;
        }
        GrpcStream<?, ?> stream = open(id, Objects.requireNonNull(lastMethod), headers, timeout);
        if (!stream.isOver()) {
            streams.put(id, stream);
            if (last) {
                stream.halfClose();
            }
        }
    }

    private <Q extends MessageLite, A> GrpcStream<Q, A> open(
            int id, ServedMethod<Q, A> method, RequestHeaders headers, long timeout) {
        long deadline = timeout == Exchange.UNLIMITED ? timeout : deadlines.add(timeout);
        return new GrpcStream<>(id, this, method, headers, timeout, deadline, streamWindow);
    }

    private void openHttp(int id, RequestHeaders headers, boolean last) {
        Optional<HttpHead> head = HttpHead.of(id, headers);
        if (head.isEmpty()) {
            misuse.wasted();
            reset(id, Http2Error.PROTOCOL_ERROR);
            return;
        }
        misuse.called();
        HttpStream stream =
                new HttpStream(id, this, streamWindow, head.get(), channel, new CallAccount(rules.memory(), memory));
        streams.put(id, stream);
        stream.begin(calls.httpRequests());
        if (last) {
            stream.halfClose();
        }
    }

    private void refuse(int id, Refusal refusal, boolean last) {
        output().headers(
                        id,
                        refusal.httpStatus() == 200
                                ? answerHeaders.failure(true, false, refusal.code(), refusal.text())
                                : answerHeaders.refusal(refusal),
                        true);
        if (!last) {
            output().number(Frames.RESET, id, Http2Error.NO_ERROR.number);
        }
        writer.answered();
    }

    private void reset(int id, Http2Error error) {
        output().number(Frames.RESET, id, error.number);
        writer.written();
    }

    private void expectGreeting() throws BrokenConnectionException {
        if (!greeted) {
            throw new BrokenConnectionException(Http2Error.PROTOCOL_ERROR, "settings must come first");
        }
    }

    @Override
    public void frame(int type, int flags, int stream, byte[] bytes, int from, int length)
            throws BrokenConnectionException {
        if (type == Frames.DATA) {
            data(flags, stream, bytes, from, length);
            return;
        }
        if (type != Frames.SETTINGS) {
            expectGreeting();
        }
        switch (type) {
            case Frames.WINDOW_UPDATE -> {
                expect(length == 4);
                widen(stream, Frames.number(bytes, from) & Integer.MAX_VALUE);
            }
            case Frames.PING -> {
                expect(length == 8 && stream == 0);
                ping((flags & Frames.ACK) != 0, bytes, from);
            }
            case Frames.RESET -> {
                expect(length == 4 && stream != 0 && stream <= lastId);
                misuse.reset(rules.clock().nanoseconds());
                ServedStream given = streams.get(stream);
                if (given != null) {
                    given.cancel();
                }
            }
            case Frames.SETTINGS -> {
                expect(stream == 0 && length % 6 == 0);
                misuse.idle();
                greeted = true;
                if ((flags & Frames.ACK) == 0) {
                    settings(bytes, from, from + length);
                }
            }
            case Frames.PUSH_PROMISE, Frames.CONTINUATION -> expect(false);
            case Frames.GO_AWAY -> {
                // The client opens no more streams, and closes the connection when it has its answers.
            }
            default -> misuse.idle();
        }
    }

    private static void expect(boolean right) throws BrokenConnectionException {
        if (!right) {
            throw new BrokenConnectionException(Http2Error.PROTOCOL_ERROR, "a frame that is wrong");
        }
    }

    private void data(int flags, int id, byte[] bytes, int from, int length) throws BrokenConnectionException {
        expect(id != 0 && id <= lastId);
        int begin = from;
        int end = from + length;
        if ((flags & Frames.PADDED) != 0) {
            expect(length > 0);
            end -= bytes[from] & 0xff;
            begin++;
            expect(begin <= end);
        }
        boolean last = (flags & Frames.END_STREAM) != 0;
        if (begin < end || last) {
            misuse.useful();
        } else {
            misuse.idle();
        }
        unreturned += length;
        if (unreturned > WINDOW_BYTES / 2) {
            returnWindow(0, unreturned);
            unreturned = 0;
        }
        ServedStream stream = streams.get(id);
        if (stream != null) {
            stream.receive(bytes, begin, end, length, last);
        }
    }

    void returnWindow(int stream, int bytes) {
        output().number(Frames.WINDOW_UPDATE, stream, bytes);
        writer.written();
    }

    private void widen(int id, int gain) throws BrokenConnectionException {
        if (id == 0) {
            expect(gain != 0);
            if (!writer.widen(gain)) {
                throw new BrokenConnectionException(Http2Error.FLOW_CONTROL_ERROR, "a window that is too large");
            }
            return;
        }
        ServedStream stream = streams.get(id);
        if (stream != null && (gain == 0 || !stream.widen(gain))) {
            reset(id, gain == 0 ? Http2Error.PROTOCOL_ERROR : Http2Error.FLOW_CONTROL_ERROR);
            stream.cancel();
        }
    }

    private void settings(byte[] bytes, int from, int end) throws BrokenConnectionException {
        misuse.demanded(channel.bytesBeforeWritable());
        for (int at = from; at < end; at += 6) {
            int value = Frames.number(bytes, at + 2);
            switch ((bytes[at] & 0xff) << 8 | bytes[at + 1] & 0xff) {
                case Frames.HEADER_TABLE_SIZE -> answerHeaders.limit(value);
                case Frames.INITIAL_WINDOW_SIZE -> {
                    if (value < 0) {
                        throw new BrokenConnectionException(
                                Http2Error.FLOW_CONTROL_ERROR, "a window that is too large");
                    }
                    long gain = (long) value - streamWindow;
                    streamWindow = value;
                    for (ServedStream stream : List.copyOf(streams.values())) {
                        stream.widen(gain);
                    }
                }
                default -> {
                    // Frames are never longer than any client takes, and this side opens no streams.
                }
            }
        }
        output().frame(Frames.SETTINGS, Frames.ACK, 0, bytes, from, 0);
        writer.written();
    }

    private void ping(boolean answer, byte[] bytes, int from) throws BrokenConnectionException {
        if (answer) {
            if (bytes[from + 7] == LEAVING[7]) {
                leave();
            }
            return;
        }
        if (!pings.allow(rules.clock().nanoseconds(), !streams.isEmpty())) {
            throw new BrokenConnectionException(Http2Error.ENHANCE_YOUR_CALM, "too_many_pings");
        }
        misuse.demanded(channel.bytesBeforeWritable());
        output().frame(Frames.PING, Frames.ACK, 0, bytes, from, 8);
        writer.written();
    }

    private void ping(byte[] content) {
        output().frame(Frames.PING, 0, 0, content, 0, content.length);
        writer.written();
    }

    /** A call is over. */
    void forget(ServedStream stream) {
        streams.remove(stream.id);
        writer.forget(stream);
        closeIfLeft();
    }

    private void closeIfLeft() {
        if (leaving && streams.isEmpty() && !closed) {
            closed = true;
            writer.close();
        }
    }

    /** The server stops: asks the client to open no more streams. What it has sent before it knows is still served. */
    void announceLeaving() {
        if (!leaving && !closed) {
            output().goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, "");
            ping(LEAVING);
        }
    }

    private void leave() {
        if (!leaving) {
            leaving = true;
            output().goAway(lastId, Http2Error.NO_ERROR, "");
            writer.written();
            closeIfLeft();
        }
    }

    /** Tells the client why it is sent away. */
    void fail(BrokenConnectionException reason) {
        if (!closed) {
            closed = true;
            output().goAway(lastId, reason.error(), String.valueOf(reason.getMessage()));
            writer.flush();
            // At once: a client that does not read would keep the connection and its buffers for ever.
            channel.close();
        }
    }

    /** The connection is there no more. */
    void gone() {
        closed = true;
        keepAlive.end();
        deadlines.end();
        for (ServedStream stream : List.copyOf(streams.values())) {
            stream.cancel();
        }
        writer.gone();
    }
}
