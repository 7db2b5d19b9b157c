package io.kvorum.transport.grpc.connection;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.transport.netty.ConnectionMemory;
import io.kvorum.transport.netty.HttpRequests;
import io.kvorum.transport.netty.tls.ConnectionSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Looks at the frames of one connection before gRPC's server does, which would collect messages of any number and keep no
 * account. Messages that come in one piece pass through; others are {@link MessagePieces}. A connection that sends frames
 * which are work and no request is sent away. On the event loop of the connection.
 */
public final class ConnectionFrames extends Http2FrameListenerDecorator implements CallConnection {
    /** Stands for a call of a method that is gRPC's own, or unknown. */
    private static final Object OTHER = new Object();

    private final Http2ConnectionHandler handler;
    private final Http2Connection connection;
    private final Http2Connection.PropertyKey callKey;
    private final Connections connections;
    private final ConnectionMemory memory;
    private final ConnectionSecurity security;
    private final AbuseLimits limits;

    /** Null in plain text, where HTTP/2 is gRPC and nothing else (H1). */
    private final HttpStreams httpStreams;

    private CallArrival begun;

    private ConnectionFrames(
            Http2ConnectionHandler handler,
            Connections connections,
            Channel channel,
            HttpRequests requests,
            MemoryBudget budget,
            Clock clock) {
        super(handler.decoder().frameListener());
        this.handler = handler;
        this.connection = handler.connection();
        this.callKey = connection.newKey();
        this.connections = connections;
        this.memory = ConnectionMemory.of(channel);
        this.limits = new AbuseLimits(channel, memory, clock);
        this.security = ConnectionSecurity.of(channel);
        this.httpStreams = security.encrypted() && requests.announced()
                ? new HttpStreams(requests, handler, budget, memory)
                : null;
        connection.addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                if (!stream.isHeadersSent()) {
                    limits.cancelledBeforeResponse();
                }
                if (stream.getProperty(callKey) == null && !isAnsweredRequest(stream)) {
                    // Its headers could not be read, or the client did not wait for the answer.
                    countWasted();
                }
            }
        });
    }

    /** Takes its place before the handler that gRPC's server has added to the connection. */
    static void install(
            Channel channel, Connections connections, HttpRequests requests, MemoryBudget budget, Clock clock) {
        Http2ConnectionHandler handler = channel.pipeline().get(Http2ConnectionHandler.class);
        if (handler == null) {
            return; // the client has gone already, and its handlers with it
        }
        handler.decoder().frameListener(new ConnectionFrames(handler, connections, channel, requests, budget, clock));
    }

    private boolean isAnsweredRequest(Http2Stream stream) {
        return httpStreams != null && httpStreams.isAnswered(stream);
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return security.certificateChain();
    }

    @Override
    public ConnectionMemory memory() {
        return memory;
    }

    @Override
    public void begin(CallArrival call) {
        begun = call;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx, int streamId, Http2Headers headers, int padding, boolean endOfStream)
            throws Http2Exception {
        if (takeHttpRequest(ctx, streamId, headers, endOfStream)) {
            return;
        }
        connections.setCurrent(this);
        super.onHeadersRead(ctx, streamId, headers, padding, endOfStream);
        attach(streamId);
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int streamId,
            Http2Headers headers,
            int streamDependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        if (takeHttpRequest(ctx, streamId, headers, endOfStream)) {
            return;
        }
        connections.setCurrent(this);
        super.onHeadersRead(ctx, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
        attach(streamId);
    }

    private boolean takeHttpRequest(ChannelHandlerContext ctx, int streamId, Http2Headers headers, boolean endOfStream)
            throws Http2Exception {
        if (httpStreams == null || !httpStreams.takeHeaders(ctx, streamId, headers, endOfStream)) {
            return false;
        }
        limits.usefulFrame();
        limits.callStarted();
        return true;
    }

    private void attach(int streamId) {
        limits.usefulFrame();
        Http2Stream stream = connection.stream(streamId);
        if (stream != null && stream.getProperty(callKey) == null) {
            stream.setProperty(callKey, begun == null ? OTHER : begun);
        }
        if (begun != null) {
            begun.attach(
                    () -> stream != null && connection.remote().flowController().hasFlowControlled(stream));
            begun = null;
            limits.callStarted();
        }
    }

    @Override
    public void countWasted() {
        limits.callWasted();
    }

    private CallArrival call(int streamId) {
        Http2Stream stream = connection.stream(streamId);
        return stream != null && stream.getProperty(callKey) instanceof CallArrival call ? call : null;
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        if (data.isReadable() || endOfStream) {
            limits.usefulFrame();
        } else {
            countIdle();
        }
        RequestChannel request = httpStreams == null ? null : httpStreams.find(streamId);
        if (request != null) {
            request.receiveBody(data.retainedSlice(), endOfStream);
            return padding + request.windowToReturn(data.readableBytes());
        }
        CallArrival call = call(streamId);
        if (call == null) {
            // A method of gRPC's own, whose limits are gRPC's too, or a call that is over.
            return super.onDataRead(ctx, streamId, data, padding, endOfStream);
        }
        if (call.isPausable()) {
            call.pausable((bytes, last) -> passIfOpen(ctx, streamId, call, bytes, last))
                    .add(data, endOfStream);
            return padding;
        }
        return pass(ctx, streamId, call, data, padding, endOfStream);
    }

    /** May run outside {@link #onDataRead}, where Netty would handle the result and the errors. */
    private void passIfOpen(ChannelHandlerContext ctx, int streamId, CallArrival call, ByteBuf data, boolean last) {
        Http2Stream stream = connection.stream(streamId);
        if (stream == null) {
            return;
        }
        try {
            int unused = pass(ctx, streamId, call, data, 0, last);
            if (connection.local().flowController().consumeBytes(stream, unused)) {
                ctx.flush();
            }
        } catch (Http2Exception failure) {
            handler.onError(ctx, false, failure);
        }
    }

    private int pass(
            ChannelHandlerContext ctx, int streamId, CallArrival call, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        MessagePieces pieces = call.pieces();
        if (pieces == null) {
            if (MessagePieces.areWhole(data, call.messageBytesMax())) {
                return super.onDataRead(ctx, streamId, data, padding, endOfStream);
            }
            pieces = call.receiveInPieces(piece -> super.onDataRead(ctx, streamId, piece.bytes(), 0, piece.last()));
        }
        return padding + pieces.add(data, endOfStream);
    }

    @Override
    public void onPriorityRead(
            ChannelHandlerContext ctx, int streamId, int streamDependency, short weight, boolean exclusive)
            throws Http2Exception {
        countIdle();
        super.onPriorityRead(ctx, streamId, streamDependency, weight, exclusive);
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) throws Http2Exception {
        countIdle();
        if (settings.initialWindowSize() != null && !limits.allowWindowChange(connection.numActiveStreams())) {
            throw tooMuch("changes of SETTINGS_INITIAL_WINDOW_SIZE");
        }
        super.onSettingsRead(ctx, settings);
    }

    @Override
    public void onUnknownFrame(
            ChannelHandlerContext ctx, byte frameType, int streamId, Http2Flags flags, ByteBuf payload)
            throws Http2Exception {
        countIdle();
        super.onUnknownFrame(ctx, frameType, streamId, flags, payload);
    }

    private void countIdle() throws Http2Exception {
        if (!limits.allowIdleFrame()) {
            throw tooMuch("frames without a request");
        }
    }

    private static Http2Exception tooMuch(String what) {
        return Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many %s", what);
    }
}
