package io.kvorum.ctl.server;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Connections that several commands use one after the other, or at once. Any thread. */
public final class ServerPool implements AutoCloseable {
    private final Map<Connection, Server> servers = new HashMap<>();

    /** What has such connections for the commands that run in it. */
    public interface Owner {
        /** The connections. */
        ServerPool pool();
    }

    /** The connection of this kind, opened if there is none yet. Closing it has no effect. */
    public synchronized Server get(Connection connection, Supplier<Server> opens) {
        Server server = servers.get(connection);
        if (server == null) {
            server = opens.get();
            servers.put(connection, server);
        }
        return server.lent();
    }

    @Override
    public synchronized void close() {
        servers.values().forEach(Server::close);
        servers.clear();
    }
}
