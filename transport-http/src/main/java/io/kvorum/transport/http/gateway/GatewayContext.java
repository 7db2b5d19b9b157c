package io.kvorum.transport.http.gateway;

import io.kvorum.api.CallMemory;
import io.kvorum.api.RequestContext;
import io.kvorum.transport.http.exchange.HttpExchange;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * What the gateway knows of a call: headers stand for metadata (H30).
 *
 * @param oldApi whether it is one of the v2 API: no header has a token then
 * @param caller who calls the v2 API; few ask, and a certificate takes long to read
 * @param password of that caller
 */
public record GatewayContext(
        HttpExchange exchange,
        long deadlineNanos,
        boolean oldApi,
        Supplier<Optional<String>> caller,
        Supplier<Optional<String>> password)
        implements RequestContext {
    /** Header by which a write is known when it comes again. */
    public static final String RETRY_ID = "kvorum-request-id";

    private static final String METADATA = "Grpc-Metadata-";
    private static final String BEARER = "Bearer ";

    public GatewayContext(HttpExchange exchange, long deadlineNanos) {
        this(exchange, deadlineNanos, false, Optional::empty, Optional::empty);
    }

    /** A call of the v2 API. */
    public static GatewayContext ofV2(
            HttpExchange exchange, Supplier<Optional<String>> caller, Supplier<Optional<String>> password) {
        return new GatewayContext(exchange, NO_DEADLINE, true, caller, password);
    }

    @Override
    public Optional<String> userV2() {
        return caller.get();
    }

    @Override
    public Optional<String> passwordV2() {
        return password.get();
    }

    @Override
    public String peerAddress() {
        InetSocketAddress peer = exchange.peer();
        if (peer == null || peer.getAddress() == null) {
            return "";
        }
        String host = peer.getAddress().getHostAddress();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + peer.getPort();
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return exchange.security().certificateChain();
    }

    @Override
    public Optional<String> token() {
        if (oldApi) {
            return Optional.empty();
        }
        String token = exchange.headers().get(METADATA + "Token");
        if (token == null) {
            token = exchange.headers().get("Authorization", exchange.headers().get(METADATA + "Authorization"));
        }
        return Optional.ofNullable(token)
                .map(text -> text.regionMatches(true, 0, BEARER, 0, BEARER.length())
                        ? text.substring(BEARER.length()).stripLeading()
                        : text);
    }

    @Override
    public boolean requireLeader() {
        return "true".equals(exchange.headers().get(METADATA + "Hasleader"));
    }

    @Override
    public boolean gateway() {
        return true;
    }

    @Override
    public boolean cancelled() {
        return exchange.cancelActions().isCancelled();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return exchange.cancelActions().add(action);
    }

    @Override
    public Executor homeExecutor() {
        return exchange.home();
    }

    @Override
    public CallMemory memory() {
        return exchange.memory();
    }

    @Override
    public Optional<String> retryId() {
        return metadata(RETRY_ID);
    }

    @Override
    public Optional<String> metadata(String name) {
        return Optional.ofNullable(
                exchange.headers().get(name, exchange.headers().get(METADATA + name)));
    }
}
