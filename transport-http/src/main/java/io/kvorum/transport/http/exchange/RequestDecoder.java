package io.kvorum.transport.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;

/**
 * Decodes one request at a time. What a client sends ahead stays in bytes, which take a fraction of the room of the
 * requests that they spell. Event loop only.
 */
public final class RequestDecoder extends HttpRequestDecoder implements RequestSource {
    private static final int LINE_BYTES_MAX = 16 * 1024;

    /** Tokens travel in headers, and some identity providers make long ones. */
    private static final int HEADER_BYTES_MAX = 64 * 1024;

    /** Bytes that are read while a request is under way; reading on for that long tells when the client leaves. */
    private static final int AHEAD_BYTES_MAX = 16 * 1024;

    private ChannelHandlerContext context;
    private boolean paused;
    private boolean ended;
    private boolean begun;
    private int requests;

    public RequestDecoder() {
        super(new HttpDecoderConfig().setMaxInitialLineLength(LINE_BYTES_MAX).setMaxHeaderSize(HEADER_BYTES_MAX));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
        if (ended) {
            in.skipBytes(in.readableBytes());
        } else if (!paused) {
            begun |= in.isReadable();
            int before = out.size();
            super.decode(ctx, in, out);
            if (out.size() > before && out.get(before) instanceof HttpRequest request) {
                checkHost(request);
            }
        } else if (in.readableBytes() >= AHEAD_BYTES_MAX) {
            ctx.channel().config().setAutoRead(false);
        }
    }

    /** Whose host is in doubt, proxies and this server may understand differently. Only HTTP/1.0 knows requests without one. */
    private static void checkHost(HttpRequest request) {
        int hosts = request.headers().getAll(HttpHeaderNames.HOST).size();
        boolean needed = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        if (request.decoderResult().isSuccess() && (hosts > 1 || needed && hosts == 0)) {
            request.setDecoderResult(
                    DecoderResult.failure(new IllegalArgumentException("expected exactly one Host header")));
        }
    }

    /** Both lengths at once are how requests are smuggled through proxies; nothing behind this one is believed. */
    @Override
    protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
        super.handleTransferEncodingChunkedWithContentLength(message);
        message.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    }

    @Override
    public void pause() {
        paused = true;
        begun = false;
        requests++;
    }

    @Override
    public void end(ChannelFuture answered) {
        ended = true;
        LingeringClose.after(answered);
    }

    @Override
    public void resume() {
        paused = false;
        context.channel().config().setAutoRead(true);
        channelReadAhead();
    }

    private void channelReadAhead() {
        try {
            // An empty read makes the decoder look again at what it has.
            channelRead(context, Unpooled.EMPTY_BUFFER);
        } catch (Exception failure) {
            context.fireExceptionCaught(failure);
        }
    }

    @Override
    public int requests() {
        return requests;
    }

    @Override
    public boolean isMidway() {
        return begun;
    }

    @Override
    public boolean hasMore() {
        return actualReadableBytes() > 0;
    }
}
