package io.kvorum.examples.tcp;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.tls.TlsCredentials;
import io.kvorum.spi.tls.TlsIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the sockets, and the threads that block on them: one for each connection. Thread-safe. */
final class Sockets {
    private static final Logger LOG = LoggerFactory.getLogger(Sockets.class);
    private static final int THREADS_MAX = 512;

    /** Uses a connection, which is closed afterwards. */
    interface Handler {
        void serve(Connection connection) throws IOException;
    }

    private final PeerContext context;
    private final Lane timers;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, THREADS_MAX, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                Thread thread = new Thread(task, "peer-connection");
                thread.setDaemon(true);
                return thread;
            });

    Sockets(PeerContext context) {
        this.context = context;
        this.timers = context.runtime().lane("peer-timeouts", 1024);
    }

    /** For handshakes and pings (PEER-11). */
    Duration timeout() {
        return context.electionTimeout().multipliedBy(5);
    }

    Cancellable schedule(Duration delay, Runnable task) {
        return threads.isShutdown() ? () -> {} : context.runtime().schedule(timers, delay, task);
    }

    /** Returns false if there are too many connections, or the transport is closed. */
    boolean execute(Runnable task) {
        try {
            threads.execute(task);
            return true;
        } catch (RejectedExecutionException busyOrClosed) {
            return false;
        }
    }

    void listen(String url, Handler handler) {
        URI address = URI.create(url);
        Optional<TlsIdentity> identity = context.serverIdentity();
        try {
            ServerSocket listener = track(new ServerSocket());
            listener.bind(new InetSocketAddress(address.getHost(), address.getPort()), THREADS_MAX);
            execute(() -> {
                while (!listener.isClosed()) {
                    accept(listener, address, identity, handler);
                }
            });
        } catch (IOException failure) {
            throw new ComponentException("cannot listen on " + url + ": " + failure.getMessage());
        }
    }

    private void accept(ServerSocket listener, URI address, Optional<TlsIdentity> identity, Handler handler) {
        try {
            Socket socket = listener.accept();
            Connection connection = track(new Connection(this, socket));
            Runnable serve = () -> {
                try (connection) {
                    connection.use(secure(socket, address, identity, false));
                    handler.serve(connection);
                } catch (IOException | RuntimeException failure) {
                    LOG.debug("a connection from {} has ended", socket.getRemoteSocketAddress(), failure);
                }
            };
            if (!execute(serve)) {
                connection.close();
            }
        } catch (IOException closedOrOutOfFiles) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    Connection connect(String url) throws IOException {
        Socket socket = new Socket();
        Connection connection = track(new Connection(this, socket));
        try {
            URI address = URI.create(url);
            InetSocketAddress remote = new InetSocketAddress(address.getHost(), address.getPort());
            var local = Optional.ofNullable(remote.getAddress()).flatMap(context::localAddressTowards);
            if (local.isPresent()) {
                socket.bind(new InetSocketAddress(local.get(), 0));
            }
            socket.connect(remote);
            connection.use(secure(socket, address, context.clientIdentity(), true));
            return connection;
        } catch (IOException | IllegalArgumentException failure) {
            connection.close();
            throw failure instanceof IOException known ? known : new IOException("invalid URL " + url, failure);
        }
    }

    /** PEER-20. The credentials are read for each connection, because the operator may have replaced them. */
    private static Socket secure(Socket socket, URI address, Optional<TlsIdentity> identity, boolean client)
            throws IOException {
        socket.setTcpNoDelay(true);
        if (!address.getScheme().equals("https")) {
            return socket;
        }
        TlsCredentials credentials = identity.orElseThrow(() -> new IOException("no certificate for " + address))
                .current();
        SSLContext tls;
        try {
            tls = SSLContext.getInstance("TLS");
            KeyManager[] keys = credentials.keyManager().stream().toArray(KeyManager[]::new);
            tls.init(keys, new TrustManager[] {credentials.trustManager()}, null);
        } catch (GeneralSecurityException failure) {
            throw new IOException(failure);
        }
        SSLSocket secured =
                (SSLSocket) tls.getSocketFactory().createSocket(socket, address.getHost(), address.getPort(), true);
        secured.setUseClientMode(client);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setProtocols(credentials.protocols().toArray(String[]::new));
        if (!credentials.cipherSuites().isEmpty()) {
            parameters.setCipherSuites(credentials.cipherSuites().toArray(String[]::new));
        }
        if (client) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        } else {
            parameters.setNeedClientAuth(credentials.clientCertificateRequired());
        }
        secured.setSSLParameters(parameters);
        return secured;
    }

    private <T extends Closeable> T track(T resource) {
        open.add(resource);
        if (threads.isShutdown()) {
            release(resource);
        }
        return resource;
    }

    void forget(Closeable resource) {
        open.remove(resource);
    }

    static void release(Closeable resource) {
        try {
            resource.close();
        } catch (IOException failure) {
            LOG.debug("cannot close a socket", failure);
        }
    }

    /** Interrupts no thread, because that would close a snapshot's files. A port is free once its thread has returned. */
    void close() {
        threads.shutdown();
        open.forEach(Sockets::release);
        try {
            if (!threads.awaitTermination(30, TimeUnit.SECONDS)) {
                LOG.warn("a thread of the peer transport is still blocked");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
