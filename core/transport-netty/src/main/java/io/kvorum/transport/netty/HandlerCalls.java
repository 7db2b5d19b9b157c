package io.kvorum.transport.netty;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.Connection;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Makes the calls of one handler, with the identity that it has chosen. Event loop only. */
final class HandlerCalls {
    private final ClientTransportContext context;
    private final Services services;
    private final InetSocketAddress client;
    private final List<X509Certificate> certificates;
    private final Executor eventLoop;
    private Optional<String> token = Optional.empty();
    private boolean ownIdentity;

    HandlerCalls(
            ClientTransportContext context,
            Services services,
            InetSocketAddress client,
            List<X509Certificate> certificates,
            Executor eventLoop) {
        this.context = context;
        this.services = services;
        this.client = client;
        this.certificates = certificates;
        this.eventLoop = eventLoop;
    }

    <S> S service(Class<S> type) {
        return services.find(type)
                .orElseThrow(() -> KvorumException.withText(
                        StatusCode.UNIMPLEMENTED, "unknown service " + type.getSimpleName(), Retry.NEVER));
    }

    void useToken(String newToken) {
        token = Optional.of(newToken);
        ownIdentity = false;
    }

    void useOwnIdentity() {
        token = Optional.empty();
        ownIdentity = true;
    }

    ClientCall create(long deadlineNanos) {
        Optional<String> currentToken = token;
        return new ClientCall(context.runtime().clientMemory(), NetUtil.toSocketAddressString(client), eventLoop) {
            @Override
            public long deadlineNanos() {
                return deadlineNanos;
            }

            @Override
            public List<X509Certificate> certificateChain() {
                return certificates;
            }

            @Override
            public Optional<String> token() {
                return currentToken;
            }
        };
    }

    /** The call as its service sees it. */
    RequestContext identify(RequestContext call) {
        return ownIdentity ? context.withOwnIdentity(call) : call;
    }

    <Q, R> void start(ClientCall call, Connection.UnaryMethod<Q, R> method, Q request, Reply<R> reply) {
        try {
            method.call(identify(call), request, reply);
        } catch (KvorumException error) {
            reply.fail(error);
        }
    }
}
