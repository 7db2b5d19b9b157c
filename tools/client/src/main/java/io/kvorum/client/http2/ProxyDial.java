package io.kvorum.client.http2;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Connects through a proxy, and also directly once the proxy has failed or is slow, because the variable is often meant for the internet
 * and not for the cluster. Each route has its own thread, so that a name lookup that hangs does not delay the other. Used once.
 */
public final class ProxyDial {
    private static final Duration HEAD_START = Duration.ofMillis(500);

    private final Endpoint endpoint;
    private final Dial.Tls tls;
    private final HttpProxy proxy;
    private final List<Thread> routes = new ArrayList<>();
    private final CompletableFuture<Http2Connection> winner = new CompletableFuture<>();

    public ProxyDial(Endpoint endpoint, Dial.Tls tls, HttpProxy proxy) {
        this.endpoint = endpoint;
        this.tls = tls;
        this.proxy = proxy;
    }

    /** Blocks. When it returns or throws, the other route is aborted. */
    public Http2Connection connect(Deadline deadline) throws IOException, InterruptedException {
        try {
            CompletableFuture<IOException> proxied = start(new Dial(endpoint, tls, proxy), proxy.address(), deadline);
            await(proxied, deadline.share(1).orIn(HEAD_START));
            if (!winner.isDone()) {
                CompletableFuture<IOException> direct = start(new Dial(endpoint, tls), endpoint, deadline);
                await(CompletableFuture.allOf(proxied, direct), deadline);
                if (winner.cancel(false)) {
                    IOException timeout = new SocketTimeoutException();
                    throw failure(proxied.getNow(timeout), direct.getNow(timeout));
                }
            }
            return winner.join();
        } catch (InterruptedException closed) {
            if (!winner.cancel(false)) {
                winner.join().close();
            }
            throw closed;
        } finally {
            routes.forEach(Thread::interrupt);
        }
    }

    /** The result completes only if the route fails. */
    private CompletableFuture<IOException> start(Dial dial, Endpoint firstHop, Deadline deadline) {
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        Runnable route = () -> {
            try {
                Http2Connection made = dial.connect(firstHop.addresses(), deadline);
                if (!winner.complete(made)) {
                    made.close();
                }
            } catch (IOException unreachable) {
                failure.complete(unreachable);
            } catch (InterruptedException aborted) {
                // The other route has won, or the client is closing.
            }
        };
        Thread thread = new Thread(route, "etcd-client route " + firstHop.name());
        thread.setDaemon(true);
        routes.add(thread);
        thread.start();
        return failure;
    }

    private void await(CompletableFuture<?> failure, Deadline deadline) throws InterruptedException {
        try {
            CompletableFuture.anyOf(winner, failure).get(deadline.left(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException undecided) {
            // The caller inspects the futures.
        }
    }

    /** A failed TLS handshake says more than a route that is closed. */
    private IOException failure(IOException proxied, IOException direct) {
        for (IOException failure : List.of(direct, proxied)) {
            if (failure instanceof SSLException
                    || CertificateRequest.in(failure).isPresent()) {
                return failure;
            }
        }
        return new ConnectException(Failures.reason(direct) + "; through the proxy "
                + proxy.address().name() + " (HTTPS_PROXY): " + Failures.reason(proxied));
    }
}
