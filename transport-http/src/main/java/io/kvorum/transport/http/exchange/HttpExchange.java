package io.kvorum.transport.http.exchange;

import io.kvorum.api.CancelActions;
import io.kvorum.transport.netty.CallAccount;
import io.kvorum.transport.netty.tls.ConnectionSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One request and the place for its answer. Any thread may answer; the first answer counts, and it leaves on the
 * connection's event loop.
 */
public final class HttpExchange {
    private final HttpRequest request;
    private final InetSocketAddress peer;
    private final ConnectionSecurity security;
    private final EventLoop home;
    private final HttpOutput output;
    private final HttpAnswer refusal;
    private RequestBody body;
    private Runnable endAction;
    private Runnable drainAction;
    private final CancelActions cancelActions = new CancelActions();
    private boolean answered;
    private boolean arriving;
    private BodyParts bodyParts;

    /** Takes a body while it arrives. */
    @FunctionalInterface
    public interface BodyParts {
        /** @param part valid during the call only */
        void read(ByteBuf part, boolean last);
    }

    /**
     * @param refusal the answer if the request was not read to its end; null if it was
     * @param peer null if the connection has gone
     */
    HttpExchange(
            HttpRequest request,
            RequestBody body,
            HttpAnswer refusal,
            InetSocketAddress peer,
            ConnectionSecurity security,
            EventLoop home,
            HttpOutput output) {
        this.request = request;
        this.body = body;
        this.refusal = refusal;
        this.peer = peer;
        this.security = security;
        this.home = home;
        this.output = output;
    }

    public String method() {
        return request.method().name();
    }

    public boolean isGet() {
        return method().equals("GET");
    }

    /** Path and query as the client sent them. */
    public String uri() {
        return request.uri();
    }

    /** The path without escapes. */
    public String path() {
        return path(request);
    }

    /** @throws IllegalArgumentException if an escape is broken */
    static String path(HttpRequest request) {
        String uri = request.uri();
        int query = uri.indexOf('?');
        return PercentText.decode(query < 0 ? uri : uri.substring(0, query), false);
    }

    /** What follows the question mark of the address, as it was sent; empty if there is none. */
    public String query() {
        int query = uri().indexOf('?');
        return query < 0 ? "" : uri().substring(query + 1);
    }

    /** The parameters of the address. One that cannot be read is left out, as Go does. */
    public Map<String, List<String>> parameters() {
        Map<String, List<String>> parameters = new HashMap<>();
        PercentText.takeApart(
                query(),
                (name, value) -> parameters
                        .computeIfAbsent(name, first -> new ArrayList<>())
                        .add(value),
                malformed -> {});
        return parameters;
    }

    public HttpHeaders headers() {
        return request.headers();
    }

    /** The body, once: it is forgotten then. */
    public Reader takeBody() {
        Reader text = body.text();
        body = null;
        return text;
    }

    /** The body as it came, once: it is forgotten then. */
    public byte[] takeBodyBytes() {
        byte[] bytes = body.bytes();
        body = null;
        return bytes;
    }

    /** Has the body read as it comes, on the event loop: a whole one at once. */
    public void readBody(BodyParts reader) {
        if (arriving) {
            bodyParts = reader;
        } else {
            reader.read(Unpooled.wrappedBuffer(takeBodyBytes()), true);
        }
    }

    /** Stops or resumes reading the body from the connection. Parts that were already read are still delivered. Event loop. */
    public void pauseBody(boolean paused) {
        output.pauseReading(paused);
    }

    /** The request is handled before its body is there. */
    void expectParts() {
        arriving = true;
    }

    void bodyPart(ByteBuf part, boolean last) {
        if (bodyParts != null) {
            bodyParts.read(part, last);
        }
    }

    /** What to answer whatever is asked, because the request was too much to read; null for requests to be served. */
    public HttpAnswer refusal() {
        return refusal;
    }

    /** Where the request came from; null if the connection has gone. */
    public InetSocketAddress peer() {
        return peer;
    }

    /** Whether the client has connected to a loopback address. */
    boolean isOnLoopback() {
        return output.localAddress() instanceof InetSocketAddress local
                && local.getAddress().isLoopbackAddress();
    }

    /** Whether the request came by TLS, and who the client is then. */
    public ConnectionSecurity security() {
        return security;
    }

    public EventLoop home() {
        return home;
    }

    /** What request and answer keep in memory; given back when the answer has left. */
    public CallAccount memory() {
        return output.memory();
    }

    /** Ends the exchange. Any thread; calls after the first have no effect. */
    public void answer(HttpAnswer answer) {
        answer(out -> out.whole(answer));
    }

    /** Ends the exchange with an answer that is made, whole or in parts, on the event loop. */
    public void answer(Consumer<HttpOutput> answering) {
        if (!isFirstAnswer()) {
            return;
        }
        if (home.inEventLoop()) {
            finish(answering);
        } else {
            home.execute(() -> finish(answering));
        }
    }

    private void finish(Consumer<HttpOutput> answering) {
        end();
        answering.accept(output);
    }

    private void end() {
        if (endAction != null) {
            endAction.run();
        }
    }

    /**
     * Begins an answer that may take as long as the client stays; {@link #endStream} is to follow. Event loop.
     *
     * @return null if there is an answer already
     */
    public HttpOutput beginStream() {
        return isFirstAnswer() ? output : null;
    }

    private synchronized boolean isFirstAnswer() {
        boolean first = !answered;
        answered = true;
        return first;
    }

    /** Whether the client is still there. Event loop. */
    public boolean isOpen() {
        return output.isOpen();
    }

    /** All of it is written. */
    public void endStream() {
        end();
        output.end();
    }

    /** Sets what to do when the server stops while the answer goes on. Event loop, as the next. */
    public void onDrain(Runnable action) {
        drainAction = action;
    }

    void drain() {
        if (drainAction != null) {
            drainAction.run();
        }
    }

    /** Adds headers to whatever the answer will be; on the event loop, once, before the answer. */
    public void addAnswerHeaders(String... headersToAdd) {
        output.addHeaders(headersToAdd);
    }

    /** Sets what to do on the event loop before the answer leaves; called there. */
    public void onEnd(Runnable action) {
        endAction = action;
    }

    /** What is to be done when the client leaves before the answer. */
    public CancelActions cancelActions() {
        return cancelActions;
    }

    /** The client has left, or time is over: nobody waits for the work any more. */
    public void abandon() {
        if (cancelActions.cancel()) {
            cancelActions.run();
            end();
        }
    }
}
