package io.kvorum.client;

import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DefragmentResponse;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.HashResponse;
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderResponse;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.client.error.EtcdException;
import java.util.Map;

/**
 * etcd's Maintenance service. Most calls apply to the member that receives them; choose it with {@link EtcdClient#at}. A failed
 * call throws {@link EtcdException}. Thread-safe.
 */
public final class MaintenanceCalls {
    private final Calls calls;

    MaintenanceCalls(Calls calls) {
        this.calls = calls;
    }

    /** Lists, activates or deactivates alarms. */
    public AlarmResponse alarm(AlarmRequest request) {
        return request.getAction() == AlarmRequest.AlarmAction.GET
                ? calls.read("etcdserverpb.Maintenance/Alarm", request, AlarmResponse.parser())
                : calls.change("etcdserverpb.Maintenance/Alarm", request, AlarmResponse.parser());
    }

    /** Returns a member's version, database size and Raft state. */
    public StatusResponse status(StatusRequest request) {
        return calls.read("etcdserverpb.Maintenance/Status", request, StatusResponse.parser());
    }

    /** Releases a member's unused storage space to the file system. The member may be unresponsive meanwhile. */
    public DefragmentResponse defragment(DefragmentRequest request) {
        return calls.change("etcdserverpb.Maintenance/Defragment", request, DefragmentResponse.parser());
    }

    /** Returns a hash of a member's whole storage. */
    public HashResponse hash(HashRequest request) {
        return calls.read("etcdserverpb.Maintenance/Hash", request, HashResponse.parser());
    }

    /** Returns a hash of the keys up to a revision, for comparing members. */
    public HashKVResponse hashKV(HashKVRequest request) {
        return calls.read("etcdserverpb.Maintenance/HashKV", request, HashKVResponse.parser());
    }

    /**
     * Streams a backup in etcd's snapshot format. The last chunk is the SHA-256 of the others. A member of Kvorum includes every write that
     * was acknowledged before the call, and refuses it without a leader. A standby lags, and refuses it while it cannot follow its archive.
     */
    public AnswerStream<SnapshotResponse> snapshot(SnapshotRequest request) {
        return calls.stream(
                "etcdserverpb.Maintenance/Snapshot",
                request,
                SnapshotResponse.parser(),
                Map.of("kvorum-consistency", "l"));
    }

    /** Transfers leadership to another member. It must be sent to the current leader. */
    public MoveLeaderResponse moveLeader(MoveLeaderRequest request) {
        return calls.change("etcdserverpb.Maintenance/MoveLeader", request, MoveLeaderResponse.parser());
    }

    /** Validates, enables or cancels a downgrade of the cluster version. */
    public DowngradeResponse downgrade(DowngradeRequest request) {
        return calls.change("etcdserverpb.Maintenance/Downgrade", request, DowngradeResponse.parser());
    }
}
