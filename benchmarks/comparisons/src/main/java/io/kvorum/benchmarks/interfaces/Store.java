package io.kvorum.benchmarks.interfaces;

import com.google.common.io.Closer;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.benchmarks.growth.Session;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.LoadUser;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** A running member, and the untimed calls that prepare it for a script. */
final class Store implements Closeable {
    static final long TIMEOUT_SECONDS = 300;

    /** Has the role {@code root}, a password and all permissions. */
    static final String ROOT = LoadUser.ROOT;

    static final long TTL_SECONDS = 7_200;

    private final Product product;
    private final MeasuredServer server;
    private final LoadConnections connection;
    private final Http http;
    private final Set<Integer> peerPorts = new HashSet<>();
    private final AtomicLong ids = new AtomicLong();
    private final Map<String, String> tokens = new HashMap<>();
    private int accounts;

    Store(Product product) {
        this.product = product;
        this.server = product.server().start();
        this.connection = new LoadConnections(address(), 1);
        this.http = new Http(address());
    }

    /** Starts a member of each product. */
    static List<Store> start(List<Product> products, Closer closer) {
        return products.stream()
                .map(product -> closer.register(new Store(product)))
                .toList();
    }

    Product product() {
        return product;
    }

    MeasuredServer server() {
        return server;
    }

    MeasuredMember member() {
        return server.members().get(0);
    }

    ClientAddress address() {
        return member().address();
    }

    Channel channel() {
        return connection.of(0);
    }

    Http http() {
        return http;
    }

    /**
     * Holds a port for a learner that is never started, so that the leader connects to no other program. The port is new to this store,
     * because a member's ID depends on its URL, and a removed ID cannot return.
     */
    ServerSocket reservePeerPort() throws IOException {
        while (true) {
            ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            if (peerPorts.add(port.getLocalPort())) {
                return port;
            }
            port.close();
        }
    }

    /** A number that this store has not seen yet, for a lease or a name. */
    long newId() {
        return ids.incrementAndGet();
    }

    /** The token of a user of {@link LoadUser}; empty while authentication is disabled. */
    String token(String user) {
        return tokens.getOrDefault(user, "");
    }

    /** Makes calls as root. */
    BlockingClient client() {
        return client(token(ROOT));
    }

    private BlockingClient client(String token) {
        return new BlockingClient(
                token.isEmpty() ? channel() : ClientInterceptors.intercept(channel(), BlockingClient.withToken(token)),
                TIMEOUT_SECONDS);
    }

    /** Adds the users of {@link LoadUser}. */
    void addUsers(boolean authentication) {
        LoadUser.switchOn(address());
        logIn();
        if (!authentication) {
            client().call("Auth/AuthDisable", AuthDisableRequest.getDefaultInstance());
            tokens.clear();
        }
    }

    private void logIn() {
        for (String user : List.of(ROOT, LoadUser.NAME)) {
            tokens.put(
                    user,
                    client("")
                            .call("Auth/Authenticate", login(user).build(), AuthenticateResponse.parser())
                            .getToken());
        }
    }

    static AuthenticateRequest.Builder login(String user) {
        return AuthenticateRequest.newBuilder().setName(user).setPassword(LoadUser.PASSWORD);
    }

    /** Grows the store to 1,000 or 100,000 keys, and to 5 or 1,000 each of leases, roles and users. */
    void grow(Timer input) throws InterruptedException {
        fill(Data.STORED, input.pick(1_000, 100_000), 0);
        for (; accounts < input.pick(5, 1_000); accounts++) {
            grantLease();
            String name = "standing-" + accounts;
            client().call(
                            "Auth/RoleAdd",
                            AuthRoleAddRequest.newBuilder().setName(name).build());
            client().call(
                            "Auth/UserAdd",
                            AuthUserAddRequest.newBuilder()
                                    .setName(name)
                                    .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                                    .build());
        }
    }

    /** Returns the first revision of the new keys. */
    long fill(String prefix, int keys, long lease) throws InterruptedException {
        long first = revision() + 1;
        Workload puts = Data.fill(prefix, keys, lease);
        Session.forEach(
                (int) Workload.batchesFor(keys),
                n -> client().start(puts.method(), puts.request().apply(n)));
        return first;
    }

    long grantLease() {
        return client().grantLease(TTL_SECONDS);
    }

    long revision() {
        return client().status().getHeader().getRevision();
    }

    @Override
    public void close() {
        connection.close();
        server.close();
    }
}
