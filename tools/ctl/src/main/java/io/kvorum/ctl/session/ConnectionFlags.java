package io.kvorum.ctl.session;

import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.client.DnsDiscovery;
import io.kvorum.client.error.EtcdException;
import io.kvorum.ctl.server.Connection;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.server.ServerPool;
import io.kvorum.net.ServerUrl;
import java.util.ArrayList;
import java.util.List;

/** The flags that say which servers a command talks to, and how (T17, T31, T34). */
public final class ConnectionFlags {
    private final CommandLine line;
    private final Invocation invocation;
    private final Connection connection;

    private ConnectionFlags(CommandLine line, Invocation invocation, Connection connection) {
        this.line = line;
        this.invocation = invocation;
        this.connection = connection;
    }

    /** Reads the flags, and prompts for the password if it is missing. */
    public static ConnectionFlags of(CommandLine line, Invocation invocation) {
        for (String file : List.of("cert", "key", "cacert")) {
            if (line.isGiven(file) && line.text(file).isEmpty()) {
                throw Failure.badArguments("empty string is passed to --" + file + " option");
            }
        }
        Login login = Login.of(line.text("user"), line.text("password"), "Password: ", invocation);
        String token = line.text("auth-jwt-token");
        Connection connection = new Connection(
                List.of(),
                dialTimeout(line),
                line.nanoseconds("keepalive-time"),
                line.nanoseconds("keepalive-timeout"),
                (int) line.number("max-request-bytes"),
                (int) line.number("max-recv-bytes"),
                new Connection.Tls(
                        line.text("cert"),
                        line.text("key"),
                        line.text("cacert"),
                        line.isOn("insecure-discovery") ? "" : line.text("discovery-srv"),
                        line.isOn("insecure-transport"),
                        line.isOn("insecure-skip-tls-verify")),
                token.isEmpty() ? login.name() : "",
                token.isEmpty() ? login.password() : "",
                token,
                invocation.directory(),
                invocation.environment());
        return new ConnectionFlags(line, invocation, connection);
    }

    /**
     * etcdctl may spend the whole command timeout on connecting, so scripts for slow machines or networks raise only that. The other
     * half is left for reporting why the connection failed, or for another attempt.
     */
    private static long dialTimeout(CommandLine line) {
        long timeout = line.nanoseconds("dial-timeout");
        return line.isGiven("dial-timeout") ? timeout : Math.max(timeout, line.nanoseconds("command-timeout") / 2);
    }

    /** The endpoints for a command that any of them may serve. */
    public List<String> endpoints() {
        return listed().stream().map(String::strip).toList();
    }

    /** The endpoints as they were written, with passwords masked, so that they can be printed. */
    List<String> listed() {
        String domain = line.text("discovery-srv");
        if (!domain.isEmpty()) {
            List<String> found = discovered(domain);
            if (!found.isEmpty()) {
                return found;
            }
        }
        for (String variable : List.of("ETCDCTL_ENDPOINT", "ETCDCTL_PEERS")) {
            Failure.require(
                    invocation.isExact()
                            || line.isGiven("endpoints")
                            || invocation.variable(variable).isEmpty(),
                    variable + " applies only to the v2 commands; set ETCDCTL_ENDPOINTS or --endpoints");
        }
        return line.urls("endpoints").stream().map(ServerUrl::maskedEndpoint).toList();
    }

    private List<String> discovered(String domain) {
        List<String> usable = new ArrayList<>();
        DnsDiscovery discovery = new DnsDiscovery();
        try {
            for (String endpoint : discovery.endpoints(domain, line.text("discovery-srv-name"))) {
                if (line.isOn("insecure-discovery") || !endpoint.startsWith("http://")) {
                    usable.add(endpoint);
                } else {
                    invocation.error().line("ignoring discovered insecure endpoint \"" + endpoint + "\"");
                }
            }
        } catch (EtcdException unknown) {
            throw new Failure(Failure.ERROR, "dns lookup errors: " + unknown.text());
        }
        return usable;
    }

    /** Connects to these endpoints. */
    public Server connect(List<String> endpoints) {
        return connect(connection.to(endpoints), invocation);
    }

    /** Connects. A missing endpoint and unusable files each have their own exit status. */
    public static Server connect(Connection connection, Invocation invocation) {
        try {
            return invocation.process() instanceof ServerPool.Owner owner
                    ? owner.pool().get(connection, () -> connection.open(invocation.isExact(), null))
                    : connection.open(invocation.isExact(), invocation.error());
        } catch (ServerFailure missing) {
            throw new Failure(Failure.BAD_CONNECTION, missing.message());
        } catch (IllegalArgumentException unusable) {
            throw Failure.badArguments(String.valueOf(unusable.getMessage()));
        }
    }

    public Connection connection() {
        return connection;
    }
}
