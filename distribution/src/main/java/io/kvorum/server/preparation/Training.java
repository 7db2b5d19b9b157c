package io.kvorum.server.preparation;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Uses a member as its clients do, with calls of each kind, while the JVM takes notes, or compiles what is called often. */
public final class Training {
    /**
     * Settings of a member that is used here. To check a password costs it next to nothing, so that many are checked and their code is
     * compiled.
     */
    public static final Map<String, String> SETTINGS = Map.of("bcrypt-cost", "4");

    private static final int ANSWER_MILLISECONDS = 10_000;

    /** Of a kind: so many that the JVM knows what is worth compiling. */
    private static final int CALLS = 10_000;

    private static final int CALLS_BETWEEN = 200;
    private static final int REPLICATED_CALLS = 2;

    /** Then there is a new one, as there will be when clients come. */
    private static final int CALLS_OF_CONNECTION = 1_000;

    private static final int KEYS = 1_000;
    private static final long LEASE = 7;

    /** Paths, and what is posted there; nothing for a GET. */
    private static final Map<String, String> PAGES = Map.of(
            "/v3/kv/put", "{\"key\": \"YQ==\", \"value\": \"Yg==\"}",
            "/v3/kv/range", "{\"key\": \"YQ==\"}",
            "/v3/lease/grant", "{\"TTL\": 60}",
            "/v2/keys/queue?value=b", "ttl=60",
            "/v2/keys/queue?recursive=true", "",
            "/version", "",
            "/health", "",
            "/readyz", "",
            "/metrics", "");

    private Training() {}

    /**
     * Lets the JVM see what a member does. Blocks some seconds.
     *
     * @param endpoints of one member, by {@code http} or {@code https}; nobody asks for certificates
     */
    public static void run(List<URI> endpoints) throws IOException, GeneralSecurityException {
        for (URI endpoint : endpoints) {
            if (endpoint.getScheme().equals("https")) {
                callSecurely(endpoint);
            } else {
                call(endpoint, 0, () -> true);
            }
        }
    }

    /**
     * Has the JVM compile what a member does. Blocks some seconds, while it is {@code wanted}.
     *
     * @param endpoint by {@code http}
     */
    public static void warmUp(URI endpoint, BooleanSupplier wanted) throws IOException {
        call(endpoint, CALLS, wanted);
    }

    private static void call(URI endpoint, int count, BooleanSupplier wanted) throws IOException {
        getPages(SocketFactory.getDefault(), endpoint);
        if (!wanted.getAsBoolean()) {
            return;
        }
        try (GrpcSocket calls = open(endpoint)) {
            eachKind(calls);
            QueueCalls.make(calls);
            UserCalls.make(calls);
        }
        for (int made = 0; made < count && wanted.getAsBoolean(); made += CALLS_OF_CONNECTION) {
            try (GrpcSocket calls = open(endpoint)) {
                for (int here = 0; here < CALLS_OF_CONNECTION && wanted.getAsBoolean(); here += CALLS_BETWEEN) {
                    frequent(calls, CALLS_BETWEEN);
                }
            }
        }
    }

    private static void callSecurely(URI endpoint) throws IOException, GeneralSecurityException {
        SocketFactory sockets = trustingEverybody();
        getPages(sockets, endpoint);
        try (SSLSocket socket = (SSLSocket) connect(sockets, endpoint)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            frequent(new GrpcSocket(socket), CALLS_BETWEEN);
        }
    }

    /** Announces a new voter to the member at {@code endpoint}. */
    public static void addMember(URI endpoint, String peerUrl) throws IOException {
        try (GrpcSocket calls = open(endpoint)) {
            calls.call(
                    "etcdserverpb.Cluster/MemberAdd",
                    MemberAddRequest.newBuilder().addPeerURLs(peerUrl).build());
        }
    }

    /** Writes and reads one at a time, so that each call makes the members of a cluster exchange messages. */
    public static void replicate(URI endpoint) throws IOException {
        try (GrpcSocket calls = open(endpoint)) {
            for (int number = 0; number < REPLICATED_CALLS; number++) {
                calls.call("etcdserverpb.KV/Put", put(number));
                calls.call("etcdserverpb.KV/Range", range(number).build());
            }
            frequent(calls, CALLS_BETWEEN);
        }
    }

    private static GrpcSocket open(URI endpoint) throws IOException {
        return new GrpcSocket(connect(SocketFactory.getDefault(), endpoint));
    }

    private static void getPages(SocketFactory sockets, URI endpoint) throws IOException {
        for (Map.Entry<String, String> page : PAGES.entrySet()) {
            exchange(sockets, endpoint, page.getKey(), page.getValue());
        }
    }

    private static void exchange(SocketFactory sockets, URI endpoint, String path, String body) throws IOException {
        String request = (body.isEmpty() ? "GET " : "POST ") + path + " HTTP/1.1\r\nHost: " + endpoint.getAuthority()
                + "\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        try (Socket socket = connect(sockets, endpoint);
                InputStream answer = socket.getInputStream()) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            answer.readAllBytes();
        }
    }

    private static void eachKind(GrpcSocket calls) throws IOException {
        calls.call(
                "etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(60).setID(LEASE).build());
        calls.call("etcdserverpb.KV/Put", put(0).toBuilder().setLease(LEASE).build());
        calls.converse(
                "etcdserverpb.Lease/LeaseKeepAlive",
                LeaseKeepAliveRequest.newBuilder().setID(LEASE).build());
        calls.call(
                "etcdserverpb.Lease/LeaseTimeToLive",
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build());
        calls.call("etcdserverpb.Lease/LeaseLeases", LeaseLeasesRequest.getDefaultInstance());
        calls.converse(
                "etcdserverpb.Watch/Watch",
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(key(0)).setStartRevision(1))
                        .build());
        calls.call(
                "etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(LEASE).build());
        calls.call(
                "etcdserverpb.KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(key(0)).setPrevKv(true).build());
        calls.call(
                "etcdserverpb.KV/Compact",
                CompactionRequest.newBuilder().setRevision(2).setPhysical(true).build());
        calls.call("etcdserverpb.Auth/AuthStatus", AuthStatusRequest.getDefaultInstance());
        calls.call("etcdserverpb.Cluster/MemberList", MemberListRequest.getDefaultInstance());
        calls.call("etcdserverpb.Maintenance/Status", StatusRequest.getDefaultInstance());
        calls.call("etcdserverpb.Maintenance/Alarm", AlarmRequest.getDefaultInstance());
        calls.call("etcdserverpb.Maintenance/HashKV", HashKVRequest.getDefaultInstance());
        calls.call("etcdserverpb.Maintenance/Snapshot", SnapshotRequest.getDefaultInstance());
        calls.call("etcdserverpb.Maintenance/Defragment", DefragmentRequest.getDefaultInstance());
    }

    private static void frequent(GrpcSocket calls, int count) throws IOException {
        calls.calls("etcdserverpb.KV/Put", count, Training::put);
        calls.calls("etcdserverpb.KV/Range", count, number -> range(number).build());
        calls.calls("etcdserverpb.KV/Txn", count / 5, Training::transaction);
        calls.call(
                "etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(60).setID(LEASE).build());
        calls.repeat(
                "etcdserverpb.Lease/LeaseKeepAlive",
                LeaseKeepAliveRequest.newBuilder().setID(LEASE).build(),
                count);
        calls.call(
                "etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(LEASE).build());
    }

    private static PutRequest put(int number) {
        return PutRequest.newBuilder()
                .setKey(key(number))
                .setValue(ByteString.copyFrom(new byte[200]))
                .build();
    }

    private static RangeRequest.Builder range(int number) {
        return RangeRequest.newBuilder().setKey(key(number)).setSerializable(number % 2 == 0);
    }

    private static MessageLite transaction(int number) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key(number))
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.GREATER)
                        .setModRevision(1))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put(number)))
                .addFailure(RequestOp.newBuilder().setRequestRange(range(number)))
                .build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("training/" + number % KEYS);
    }

    private static Socket connect(SocketFactory sockets, URI endpoint) throws IOException {
        Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), endpoint.getPort());
        socket.setSoTimeout(ANSWER_MILLISECONDS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    /** The member is this process. */
    private static SocketFactory trustingEverybody() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new Everybody()}, null);
        return context.getSocketFactory();
    }

    private static final class Everybody implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String algorithm) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String algorithm) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
