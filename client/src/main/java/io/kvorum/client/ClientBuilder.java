package io.kvorum.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of a client. All have values with which a client of one cluster works; one thread. {@link #build} connects to nobody: the
 * first call does.
 */
public final class ClientBuilder {
    private final List<String> endpoints = new ArrayList<>();
    private Duration timeout = Duration.ofSeconds(5);
    private Duration connectTimeout = Duration.ofSeconds(2);
    private Duration silence = Duration.ofSeconds(10);
    private Duration patience = Duration.ofSeconds(6);
    private @Nullable TlsOptions tls;
    private String user = "";
    private String password = "";
    private String token = "";
    private boolean balanced = true;
    private boolean persistent = true;
    private boolean requestIds;
    private int largestAnswer = 1 << 30;

    ClientBuilder(List<String> endpoints) {
        ProtobufRuntime.check();
        this.endpoints.addAll(endpoints);
    }

    /** How long a call with one answer may take, all attempts together; zero for no limit. 5 seconds if not given. */
    public ClientBuilder timeout(Duration whole) {
        timeout = notNegative(whole);
        return this;
    }

    /** How long one member may take to let the client in. 2 seconds if not given. */
    public ClientBuilder connectTimeout(Duration each) {
        connectTimeout = notNegative(each);
        return this;
    }

    /**
     * When a member is taken for lost: it has been silent while a call waited, and does not answer to a ping either.
     *
     * @param quiet before the ping, at least 5 seconds, since members take more pings for an attack; zero for none. 10 seconds if not
     *     given
     * @param answer how long the answer may take, at least 1 second. 6 seconds if not given
     */
    public ClientBuilder keepAlive(Duration quiet, Duration answer) {
        silence = notNegative(quiet).isZero() ? quiet : atLeast(quiet, 5);
        patience = atLeast(answer, 1);
        return this;
    }

    private static Duration atLeast(Duration time, int seconds) {
        return time.toSeconds() < seconds ? Duration.ofSeconds(seconds) : time;
    }

    /** How TLS is spoken with {@code https} endpoints, and with those that name no scheme; null, as if not given, for the usual way. */
    public ClientBuilder tls(@Nullable TlsOptions options) {
        tls = options;
        return this;
    }

    /** Who calls. The client logs in before its first call, and again when its token has expired. */
    public ClientBuilder user(String name, String secret) {
        user = name;
        password = secret;
        return this;
    }

    /** A token that says who calls, in place of a login ({@code etcdctl --auth-jwt-token}). The client cannot renew it. */
    public ClientBuilder token(String ready) {
        token = ready;
        return this;
    }

    /** Whether calls go to the members in turn, as they do if this is not given, or to one until it fails. */
    public ClientBuilder balanced(boolean inTurn) {
        balanced = inTurn;
        return this;
    }

    /** Whether a call that may be repeated is until its time is up, as if this is not given, or only once at each endpoint. */
    public ClientBuilder persistent(boolean untilTimeout) {
        persistent = untilTimeout;
        return this;
    }

    /**
     * Gives each write an id, so that it can be sent again when its answer was lost. Kvorum remembers so many ids only: leave this
     * out where thousands of writes come each second. A plain etcd remembers none, which the client notices; writes with an unknown
     * outcome are then reported, never repeated.
     */
    public ClientBuilder requestIds(boolean each) {
        requestIds = each;
        return this;
    }

    /** The longest answer that is read, bytes. 1 GiB if not given. */
    public ClientBuilder largestAnswer(int bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("a negative length: " + bytes);
        }
        largestAnswer = bytes;
        return this;
    }

    /**
     * Makes the client, which connects with its first call.
     *
     * @throws IllegalArgumentException if an endpoint or a file of TLS cannot be used; the message names it
     */
    public EtcdClient build() {
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint: name the address of a member");
        }
        List<Endpoint> members = new ArrayList<>();
        for (String endpoint : endpoints) {
            members.add(Endpoint.of(endpoint, tls != null));
        }
        Settings settings = new Settings(
                members,
                timeout,
                connectTimeout,
                silence,
                patience,
                tls == null ? TlsOptions.usual() : tls,
                user,
                password,
                token,
                balanced,
                persistent,
                requestIds,
                largestAnswer);
        return new EtcdClient(new Calls(new Members(settings), settings));
    }

    private static Duration notNegative(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("a negative time: " + time);
        }
        return time;
    }
}
