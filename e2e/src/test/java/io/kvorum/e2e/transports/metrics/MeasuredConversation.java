package io.kvorum.e2e.transports.metrics;

import static io.kvorum.e2e.fixtures.GrpcClient.bytes;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.WatchStream;
import io.kvorum.testing.Await;

/** Something of everything that a client can ask for, with mistakes. The same each time, on an empty store. */
final class MeasuredConversation {
    private static final String ALL = "\0";

    private final String endpoint;
    private final GrpcClient client;

    private MeasuredConversation(String endpoint, GrpcClient client) {
        this.endpoint = endpoint;
        this.client = client;
    }

    /** Holds it with a server; gives what that has measured meanwhile. */
    static MetricsReading with(String endpoint) {
        MetricsReading before = reading(endpoint);
        try (GrpcClient client = new GrpcClient(endpoint)) {
            MeasuredConversation conversation = new MeasuredConversation(endpoint, client);
            conversation.keys();
            conversation.transactions();
            conversation.leases();
            conversation.watches();
            conversation.history();
            conversation.maintenance();
            conversation.users();
        }
        // A call is counted when it is over, which may be after its answer has come.
        Await.until(() -> "not all calls are over", () -> {
            MetricsReading now = reading(endpoint);
            return now.sum("grpc_server_started_total") == now.sum("grpc_server_handled_total");
        });
        Http.get(endpoint + "/health");
        Http.get(endpoint + "/livez");
        Http.get(endpoint + "/readyz");
        return reading(endpoint).since(before);
    }

    private static MetricsReading reading(String endpoint) {
        return MetricsReading.of(Http.get(endpoint + "/metrics").body());
    }

    private static void refused(Runnable call) {
        try {
            call.run();
        } catch (StatusRuntimeException expected) {
            return;
        }
        throw new AssertionError("a wrong request was carried out");
    }

    private static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("value of " + key));
    }

    private static RangeRequest.Builder range(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key));
    }

    private static DeleteRangeRequest.Builder delete(String key) {
        return DeleteRangeRequest.newBuilder().setKey(bytes(key));
    }

    private void keys() {
        for (int i = 0; i < 10; i++) {
            client.put("key" + i, "value");
        }
        client.kv().put(put("key1").setPrevKv(true).build());
        client.kv().put(put("key1").clearValue().setIgnoreValue(true).build());
        refused(() ->
                client.kv().put(put("none").clearValue().setIgnoreValue(true).build()));
        refused(() -> client.kv().put(put("none").setLease(4711).build()));
        refused(() -> client.kv().put(PutRequest.getDefaultInstance()));
        client.kv().deleteRange(delete("key2").setPrevKv(true).build());
        client.kv().deleteRange(delete("key3").setRangeEnd(bytes("key5")).build());
        client.kv().deleteRange(delete("none").build());
        client.get("key1");
        client.get("none");
        client.kv().range(range("key").setRangeEnd(bytes("kez")).build());
        client.kv()
                .range(range("key").setRangeEnd(bytes("kez")).setCountOnly(true).build());
        refused(() -> client.kv().range(range("key1").setRevision(1_000).build()));
    }

    private void transactions() {
        RequestOp put = RequestOp.newBuilder().setRequestPut(put("txn")).build();
        RequestOp read = RequestOp.newBuilder().setRequestRange(range("key1")).build();
        RequestOp deletion =
                RequestOp.newBuilder().setRequestDeleteRange(delete("key6")).build();
        Compare first = Compare.newBuilder()
                .setKey(bytes("key1"))
                .setTarget(Compare.CompareTarget.VERSION)
                .setVersion(3)
                .build();
        Compare wrong = first.toBuilder().setVersion(99).build();
        txn(TxnRequest.newBuilder().addSuccess(put));
        txn(TxnRequest.newBuilder().addSuccess(read));
        txn(TxnRequest.newBuilder().addCompare(first).addSuccess(put).addSuccess(read));
        txn(TxnRequest.newBuilder().addCompare(first).addCompare(first).addSuccess(put));
        txn(TxnRequest.newBuilder()
                .addCompare(wrong)
                .addCompare(first)
                .addFailure(read)
                .addFailure(deletion));
        txn(TxnRequest.newBuilder().addCompare(first).addSuccess(read).addSuccess(read));
        txn(TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestTxn(TxnRequest.newBuilder()
                                .addCompare(first)
                                .addSuccess(put)
                                .addSuccess(read))));
        refused(() -> txn(TxnRequest.newBuilder().addSuccess(put).addSuccess(put)));
    }

    private void txn(TxnRequest.Builder request) {
        client.kv().txn(request.build());
    }

    private void leases() {
        client.lease()
                .leaseGrant(
                        LeaseGrantRequest.newBuilder().setID(1).setTTL(1_000).build());
        client.kv().put(put("leased1").setLease(1).build());
        client.kv().put(put("leased2").setLease(1).build());
        client.lease()
                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(1).build());
        client.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(1).build());
        refused(() -> client.lease()
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(1).build()));
        client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setID(2).setTTL(1).build());
        client.kv().put(put("leased3").setLease(2).build());
        Await.until(
                () -> "the lease does not expire",
                () -> Http.metric(endpoint, "etcd_debugging_lease_revoked_total") == 2);
    }

    private void watches() {
        try (WatchStream stream = client.watch()) {
            stream.create(WatchCreateRequest.newBuilder().setKey(bytes("watched")));
            stream.next();
            for (int i = 0; i < 3; i++) {
                client.put("watched", "value");
                stream.next();
            }
            stream.create(
                    WatchCreateRequest.newBuilder().setKey(bytes("watched")).setStartRevision(2));
            stream.next();
            stream.next();
            stream.cancel(0);
            stream.next();
        }
        Await.until(() -> "the watcher stays", () -> Http.metric(endpoint, "etcd_debugging_mvcc_watcher_total") == 0);
    }

    private void history() {
        client.kv()
                .compact(CompactionRequest.newBuilder()
                        .setRevision(20)
                        .setPhysical(true)
                        .build());
        refused(() -> client.kv()
                .compact(CompactionRequest.newBuilder().setRevision(5).build()));
        refused(() -> client.kv()
                .compact(CompactionRequest.newBuilder().setRevision(1_000).build()));
        client.put("key2", "again");
    }

    private void maintenance() {
        client.maintenance().snapshot(SnapshotRequest.getDefaultInstance()).forEachRemaining(part -> {});
        client.maintenance().defragment(DefragmentRequest.getDefaultInstance());
        client.maintenance().status(StatusRequest.getDefaultInstance());
        client.maintenance().hashKV(HashKVRequest.getDefaultInstance());
        client.maintenance().alarm(AlarmRequest.getDefaultInstance());
        client.cluster().memberList(MemberListRequest.getDefaultInstance());
        client.kv()
                .range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(ALL))
                        .setRangeEnd(ByteString.copyFromUtf8(ALL))
                        .setSerializable(true)
                        .build());
    }

    private void users() {
        client.auth()
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName("alice")
                        .setPassword("secret")
                        .build());
        client.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("reader").build());
        refused(() -> client.auth()
                .roleAdd(AuthRoleAddRequest.newBuilder().setName("reader").build()));
        client.auth().authDisable(AuthDisableRequest.getDefaultInstance());
    }
}
