package io.kvorum.benchmarks.interfaces;

import static io.kvorum.benchmarks.growth.Session.expect;
import static io.kvorum.benchmarks.interfaces.Data.bytes;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RangeStreamResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.api.v3electionpb.LeaderRequest;
import io.kvorum.api.v3electionpb.LeaderResponse;
import io.kvorum.api.v3electionpb.ProclaimRequest;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.Workload;
import java.io.IOException;

/** The RPCs that an application makes. */
final class KeyCalls {
    private static final ByteString KEY = bytes("single");

    private KeyCalls() {}

    static void reads(Store store, Caller caller) throws IOException {
        int keys = caller.timer().pick(1, 5_000);
        RangeRequest.Builder range = RangeRequest.newBuilder()
                .setKey(bytes(Data.key(Data.STORED, 0)))
                .setRangeEnd(bytes(Data.key(Data.STORED, keys)));
        RangeResponse.Builder response = caller.call("Range", range, RangeResponse.newBuilder());
        expect("keys of Range", keys, response.getKvsCount());
        if (caller.serves("RangeStream")) {
            RangeStreamResponse.Builder chunks = caller.call("RangeStream", range, RangeStreamResponse.newBuilder());
            expect("keys of RangeStream", keys, chunks.getRangeResponse().getKvsCount());
        }
    }

    static void writes(Store store, Caller caller) throws IOException {
        caller.call("Put", PutRequest.newBuilder().setKey(KEY).setValue(value(caller)));
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int n = 0; n < caller.timer().pick(1, 100); n++) {
            PutRequest.Builder put = Data.put("txn/", n);
            txn.mergeFrom(Workload.guardedPut(put.getKey(), put.getValue()));
        }
        expect(
                "success of Txn",
                true,
                caller.call("Txn", txn, TxnResponse.newBuilder()).getSucceeded());
    }

    /** The watch replays the puts and their deletion. */
    static void deletions(Store store, Caller caller) throws IOException, InterruptedException {
        int keys = caller.timer().pick(1, 2_000);
        long first = store.fill(Data.SCRATCH, keys, 0);
        RangeRequest.Builder range = BlockingClient.keysUnder(Data.SCRATCH);
        DeleteRangeResponse.Builder deletion = caller.call(
                "DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(range.getKey()).setRangeEnd(range.getRangeEnd()),
                DeleteRangeResponse.newBuilder());
        expect("deleted keys", (long) keys, deletion.getDeleted());
        WatchRequest.Builder watch = WatchRequest.newBuilder();
        watch.getCreateRequestBuilder()
                .setKey(range.getKey())
                .setRangeEnd(range.getRangeEnd())
                .setStartRevision(first);
        caller.stream(
                "Watch",
                watch,
                WatchResponse.newBuilder(),
                response ->
                        response.getEventsList().stream().anyMatch(event -> event.getType() == Event.EventType.DELETE));
    }

    static void leases(Store store, Caller caller) throws IOException, InterruptedException {
        long id = store.newId();
        int keys = caller.timer().pick(1, 1_000);
        caller.call("LeaseGrant", LeaseGrantRequest.newBuilder().setID(id).setTTL(Store.TTL_SECONDS));
        store.fill(Data.SCRATCH, keys, id);
        caller.call("LeaseKeepAlive", LeaseKeepAliveRequest.newBuilder().setID(id));
        LeaseTimeToLiveResponse.Builder lease = caller.call(
                "LeaseTimeToLive",
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true),
                LeaseTimeToLiveResponse.newBuilder());
        expect("keys of the lease", keys, lease.getKeysCount());
        caller.call("LeaseLeases", LeaseLeasesRequest.newBuilder());
        caller.call("LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(id));
    }

    static void locks(Store store, Caller caller) throws IOException {
        long lease = store.grantLease();
        LockResponse.Builder lock = caller.call(
                "Lock", LockRequest.newBuilder().setName(bytes("lock")).setLease(lease), LockResponse.newBuilder());
        caller.call("Unlock", UnlockRequest.newBuilder().setKey(lock.getKey()));

        LeaderRequest.Builder election = LeaderRequest.newBuilder().setName(bytes("election"));
        ByteString value = value(caller);
        LeaderKey leader = caller.call(
                        "Campaign",
                        CampaignRequest.newBuilder().setName(election.getName()).setLease(lease),
                        CampaignResponse.newBuilder())
                .getLeader();
        caller.call("Proclaim", ProclaimRequest.newBuilder().setLeader(leader).setValue(value));
        caller.call("Leader", election);
        caller.stream(
                "Observe",
                election,
                LeaderResponse.newBuilder(),
                response -> value.equals(response.getKv().getValue()));
        caller.call("Resign", ResignRequest.newBuilder().setLeader(leader));
        store.client()
                .call(
                        "Lease/LeaseRevoke",
                        LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    private static ByteString value(Caller caller) {
        return Data.value(caller.timer().pick(100, 200_000));
    }
}
