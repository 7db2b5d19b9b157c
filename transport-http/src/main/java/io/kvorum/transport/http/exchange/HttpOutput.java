package io.kvorum.transport.http.exchange;

import io.kvorum.transport.netty.CallAccount;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.SocketAddress;

/**
 * Where the answer to one request goes: {@link #whole} at once, or {@link #begin}, any number of {@link #part}s and
 * {@link #end}. Whoever sends parts asks {@link #hasRoom} before each, and waits by {@link #whenRoom}: what the client
 * does not take stays in memory. Event loop only, but for {@link #memory}.
 */
public final class HttpOutput {
    private final ChannelHandlerContext context;
    private final HttpConnection connection;
    private final CallAccount account;
    private final boolean page;
    private final boolean headOnly;
    private final boolean oldVersion;
    private boolean keepAlive;
    private String[] moreHeaders = {};
    private Runnable roomAction;
    private ChannelFuture lastPart;
    private long bytesWritten;
    private long bytesSent;

    HttpOutput(ChannelHandlerContext context, HttpConnection connection, CallAccount account, HttpRequest request) {
        this.context = context;
        this.connection = connection;
        this.account = account;
        this.page = request.method().equals(HttpMethod.GET);
        this.headOnly = request.method().equals(HttpMethod.HEAD);
        this.oldVersion = request.protocolVersion().compareTo(HttpVersion.HTTP_1_1) < 0;
        this.keepAlive = HttpUtil.isKeepAlive(request);
    }

    /** Safe for any thread. */
    CallAccount memory() {
        return account;
    }

    void pauseReading(boolean paused) {
        context.channel().config().setAutoRead(!paused);
    }

    void addHeaders(String... headers) {
        moreHeaders = headers;
    }

    /** The connection ends with this answer. */
    void closeAfterwards() {
        keepAlive = false;
    }

    /** Sends a whole answer. */
    public void whole(HttpAnswer answer) {
        byte[] body = answer.body();
        // A page can be asked for again. The outcome of a call must be told, and its service has paid.
        if (page && body.length > RequestBody.FREE_BYTES && !account.take(body.length)) {
            whole(GatewayErrors.TOO_MANY_REQUESTS);
            return;
        }
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status(answer), headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        if (!answer.status().equals(HttpStatus.NOT_MODIFIED)) {
            // There, the length would be that of what the client has already.
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
        }
        addHeaders(response, answer);
        bytesWritten = body.length;
        finish(context.writeAndFlush(response));
        connection.sending();
    }

    /** Begins an answer of unknown length; the head leaves with the first part. */
    public void begin(HttpAnswer head) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status(head));
        if (oldVersion) {
            // Nothing but the end of the connection tells such a client where the answer ends.
            keepAlive = false;
        } else if (!headOnly) {
            response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        addHeaders(response, head);
        context.write(response, context.voidPromise());
    }

    private static HttpResponseStatus status(HttpAnswer answer) {
        return HttpResponseStatus.valueOf(
                answer.status().number(), answer.status().phrase());
    }

    private void addHeaders(HttpResponse response, HttpAnswer answer) {
        addPairs(response, answer.headers().toArray(String[]::new));
        addPairs(response, moreHeaders);
        response.headers().set(HttpHeaderNames.DATE, connection.date());
        keepAlive &= !connection.isDraining();
        if (!keepAlive) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (oldVersion) {
            response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
    }

    private static void addPairs(HttpResponse response, String... pairs) {
        for (int i = 0; i < pairs.length; i += 2) {
            response.headers().add(pairs[i], pairs[i + 1]);
        }
    }

    /** A buffer for the next part. */
    public ByteBuf buffer() {
        return context.alloc().buffer();
    }

    /** Sends the next part, and takes the buffer over. */
    public void part(ByteBuf bytes) {
        if (headOnly) {
            bytes.release();
            return;
        }
        int length = bytes.readableBytes();
        bytesWritten += length;
        lastPart = context.writeAndFlush(new DefaultHttpContent(bytes)).addListener(sent -> bytesSent += length);
        connection.sending();
    }

    /** Whether all parts so far have left the server's buffers. */
    public boolean isFlushed() {
        return lastPart == null || lastPart.isSuccess();
    }

    /** Runs the action when all parts so far have left the server's buffers, possibly at once; never if the client disconnects first. */
    public void whenFlushed(Runnable action) {
        if (isFlushed()) {
            action.run();
        } else {
            lastPart.addListener(sent -> {
                if (sent.isSuccess()) {
                    action.run();
                }
            });
        }
    }

    boolean isOpen() {
        return context.channel().isActive();
    }

    SocketAddress localAddress() {
        return context.channel().localAddress();
    }

    /** Whether the client keeps up; false for ever when it has gone. */
    public boolean hasRoom() {
        return context.channel().isWritable();
    }

    /** Sets what to do as soon as there is room again; not called if the client goes before. */
    public void whenRoom(Runnable action) {
        roomAction = action;
    }

    void roomChanged() {
        Runnable action = roomAction;
        if (action != null && hasRoom()) {
            roomAction = null;
            action.run();
        }
    }

    /** Ends an answer in parts. */
    public void end() {
        finish(context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT));
    }

    /** The answer cannot be made: the client learns it by the end of the connection. */
    public void fail() {
        context.close();
    }

    private void finish(ChannelFuture written) {
        written.addListener(sent -> {
            bytesSent = bytesWritten;
            account.end();
        });
        connection.answered(written, keepAlive);
    }

    /** Bytes that the client has not taken yet. */
    long bytesLeft() {
        return bytesWritten - bytesSent;
    }

    /** Bytes that the client has taken. */
    long bytesSent() {
        return bytesSent;
    }

    /** The connection has gone. */
    void abandon() {
        roomAction = null;
        account.end();
    }
}
