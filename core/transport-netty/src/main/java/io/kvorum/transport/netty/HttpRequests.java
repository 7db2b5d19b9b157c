package io.kvorum.transport.netty;

import io.netty.channel.Channel;
import java.util.function.Consumer;

/**
 * Where single HTTP requests go that come on a connection of another protocol: over TLS, HTTP/2 carries gRPC and everything else
 * side by side (H2). Any thread.
 */
public final class HttpRequests {
    private volatile boolean announced;
    private volatile Consumer<Channel> server;

    HttpRequests() {}

    /** Somebody will serve such requests; to be said before connections come. */
    public void announce() {
        announced = true;
    }

    /** Whether somebody serves such requests, now or soon. */
    public boolean announced() {
        return announced;
    }

    /**
     * Begins to serve.
     *
     * @param newServer adds its handlers to a channel that brings one request and takes one answer, both as objects of Netty's
     *     HTTP codec; on the event loop of the connection
     */
    public void serve(Consumer<Channel> newServer) {
        server = newServer;
    }

    /** Hands a request over, on its event loop; false if nobody serves yet. */
    public boolean accept(Channel request) {
        Consumer<Channel> present = server;
        if (present == null) {
            return false;
        }
        present.accept(request);
        return true;
    }
}
