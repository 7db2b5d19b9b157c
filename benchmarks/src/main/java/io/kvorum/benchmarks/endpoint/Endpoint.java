package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListResponse;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserListResponse;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Connections to a server, on which calls are made as the users of a recording. All these users get the same password: that of
 * {@code --user}, or else a random one. A failed call throws {@link StatusRuntimeException}. Thread-safe.
 */
public final class Endpoint implements AutoCloseable {
    public static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** As both the key and the end of a range, selects all keys. */
    public static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private static final String ROOT = "root";
    private static final long TIMEOUT_SECONDS = 60;

    private final LoadConnections connections;
    private final AuthenticateRequest administrator;
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private volatile boolean ownAuthentication;

    /** For a server without authentication. Closes the connections when it is closed. */
    public Endpoint(LoadConnections connections) {
        this(connections, Optional.empty());
    }

    Endpoint(LoadConnections connections, Optional<AuthenticateRequest> login) {
        this.connections = connections;
        administrator = login.orElseGet(() -> AuthenticateRequest.newBuilder()
                .setName(ROOT)
                .setPassword(UUID.randomUUID().toString())
                .build());
    }

    /** Returns a channel that sends the user's token. Blocks if the user has yet to log in. */
    public Channel channel(int connection, String user) {
        boolean asAdministrator = ownAuthentication || user.equals(Entry.ADMINISTRATOR);
        String name = asAdministrator ? administrator.getName() : user;
        String token = name.equals(Entry.ANONYMOUS) ? "" : tokens.computeIfAbsent(name, this::logIn);
        if (token.isEmpty()) {
            return connections.of(connection);
        }
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return ClientInterceptors.intercept(
                connections.of(connection), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Returns no token if the login is refused: authentication may be disabled, or the client certificate may suffice. */
    private String logIn(String name) {
        try {
            Message request = administrator.toBuilder().setName(name).build();
            return ((AuthenticateResponse) send(connections.of(0), Methods.AUTHENTICATE, request)).getToken();
        } catch (StatusRuntimeException failure) {
            Status.Code code = failure.getStatus().getCode();
            if (code == Status.Code.FAILED_PRECONDITION || code == Status.Code.INVALID_ARGUMENT) {
                return "";
            }
            throw failure;
        }
    }

    /** Retries failed connections now. By itself, gRPC waits up to two minutes. */
    public void reconnect() {
        for (int i = 0; i < connections.size(); i++) {
            connections.of(i).resetConnectBackoff();
        }
    }

    /** Makes all users log in again. Call it after a change to users or roles. */
    public void forgetTokens() {
        tokens.clear();
    }

    /** Whether a call failed only because its token was no longer valid. */
    public static boolean isStaleToken(String error) {
        return error.contains("invalid auth token") || error.contains("revision of auth store is old");
    }

    /** Waits for the response. The parts of a streamed response are merged. */
    public Message call(String user, String method, Message request) {
        try {
            return send(channel(0, user), method, request);
        } catch (StatusRuntimeException failure) {
            if (!isStaleToken(String.valueOf(failure.getMessage()))) {
                throw failure;
            }
            forgetTokens();
            return send(channel(0, user), method, request);
        }
    }

    /** Calls with all permissions. */
    public Message admin(String method, Message request) {
        return call(Entry.ADMINISTRATOR, method, request);
    }

    private static Message send(Channel channel, String method, Message request) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        ByteString response = ByteString.EMPTY;
        Iterator<byte[]> parts =
                ClientCalls.blockingServerStreamingCall(channel, Methods.raw(method), options, request.toByteArray());
        while (parts.hasNext()) {
            response = response.concat(ByteString.copyFrom(parts.next()));
        }
        return Methods.response(method, response);
    }

    /** Fills in the password that a recorded request lacks. Returns other requests unchanged. */
    public Message withPassword(Message request) {
        FieldDescriptor password = request.getDescriptorForType().findFieldByName("password");
        if (password == null
                || (request instanceof AuthUserAddRequest add
                        && add.getOptions().getNoPassword())) {
            return request;
        }
        return request.toBuilder()
                .setField(password, administrator.getPassword())
                .build();
    }

    /** Returns the current revision. */
    public long revision() {
        return Methods.revision(admin(
                Methods.RANGE,
                RangeRequest.newBuilder().setKey(ALL_KEYS).setCountOnly(true).build()));
    }

    /**
     * Refuses a server with data. If the server has authentication enabled, its users are accepted, and all later calls are made as
     * {@code --user}.
     *
     * @throws IllegalStateException if the server has keys, leases, or users or roles that are not in use
     */
    public void requireEmpty() {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ALL_KEYS)
                .setRangeEnd(ALL_KEYS)
                .setCountOnly(true)
                .build();
        try {
            refuse(((RangeResponse) admin(Methods.RANGE, all)).getCount(), "keys");
        } catch (StatusRuntimeException failure) {
            if (String.valueOf(failure.getMessage()).contains("user name is empty")) {
                throw new IllegalStateException(
                        "the target requires a login, perhaps because an earlier check or replay left its users there;"
                                + " start a server with an empty data directory, or give --user with the right password",
                        failure);
            }
            throw failure;
        }
        refuse(
                ((LeaseLeasesResponse) admin(Methods.LEASE_LEASES, LeaseLeasesRequest.getDefaultInstance()))
                        .getLeasesCount(),
                "leases");
        ownAuthentication = authEnabled();
        if (!ownAuthentication) {
            refuse(users().size(), "users");
            refuse(roles().size(), "roles");
        }
    }

    private static void refuse(long count, String kind) {
        if (count > 0) {
            throw new IllegalStateException("the target holds data (" + kind + ": " + count
                    + "); start a server with an empty data directory, and pass its URL in --endpoints");
        }
    }

    /** Throws {@link IllegalStateException} if {@link #requireEmpty} found authentication enabled. */
    public void requireNoUsers() {
        if (ownAuthentication) {
            throw new IllegalStateException(
                    "the recording has its own users, but the target has authentication enabled; use a target without authentication");
        }
    }

    public boolean authEnabled() {
        try {
            return ((AuthStatusResponse) admin(Methods.AUTH + "AuthStatus", AuthStatusRequest.getDefaultInstance()))
                    .getEnabled();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
            }
            // etcd 3.4 has no AuthStatus.
            return !logIn(administrator.getName()).isEmpty();
        }
    }

    public List<String> users() {
        return ((AuthUserListResponse) admin(Methods.AUTH + "UserList", AuthUserListRequest.getDefaultInstance()))
                .getUsersList();
    }

    public List<String> roles() {
        return ((AuthRoleListResponse) admin(Methods.AUTH + "RoleList", AuthRoleListRequest.getDefaultInstance()))
                .getRolesList();
    }

    @Override
    public void close() {
        connections.close();
    }
}
