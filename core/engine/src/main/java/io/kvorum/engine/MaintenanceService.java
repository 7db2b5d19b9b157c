package io.kvorum.engine;

import io.kvorum.api.Maintenance;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.Header;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.AlarmType;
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
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.async.Completions;
import io.kvorum.engine.backup.Backups;
import io.kvorum.engine.maintenance.BackendHash;
import io.kvorum.engine.maintenance.DowngradeCalls;
import io.kvorum.engine.maintenance.HashMeters;
import io.kvorum.engine.maintenance.LeaderTransfer;
import io.kvorum.engine.maintenance.MemberStatus;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.KeyHash;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.txn.RequestValidation;
import java.util.function.Supplier;

/** Care of this member: what it tells of itself, and what it can be asked to do. */
final class MaintenanceService implements Maintenance {
    private final CallGate calls;
    private final Proposals proposals;
    private final StateMemory memory;
    private final MemberStatus status;
    private final LeaderTransfer transfer;
    private final DowngradeCalls downgrades;
    private final MvccStore store;
    private final StorageBackend backend;
    private final BackendHash backendHash;
    private final Backups backups;
    private final HashMeters hashMeters;
    private final ReadLanes lanes;
    private final Supplier<Header> header;

    /** @param header of this moment: its revision is the published one (R20i) */
    MaintenanceService(
            CallGate calls,
            Proposals proposals,
            StateMemory memory,
            MemberStatus status,
            LeaderTransfer transfer,
            DowngradeCalls downgrades,
            MvccStore store,
            StorageBackend backend,
            BackendHash backendHash,
            Backups backups,
            HashMeters hashMeters,
            ReadLanes lanes,
            Supplier<Header> header) {
        this.calls = calls;
        this.proposals = proposals;
        this.memory = memory;
        this.status = status;
        this.transfer = transfer;
        this.downgrades = downgrades;
        this.store = store;
        this.backend = backend;
        this.backendHash = backendHash;
        this.backups = backups;
        this.hashMeters = hashMeters;
        this.lanes = lanes;
        this.header = header;
    }

    /** Whoever raises or clears one must be root, which is looked at when it is executed. */
    @Override
    public void alarm(RequestContext context, AlarmRequest request, Reply<AlarmResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            if (CallGate.passes(() -> RequestValidation.check(request), reply)) {
                proposals.propose(context, caller, Operations.ALARM, request, withMemoryAlarm(request, reply));
            }
        });
    }

    private Reply<AlarmResponse> withMemoryAlarm(AlarmRequest request, Reply<AlarmResponse> reply) {
        boolean listsIt = request.getAction() == AlarmRequest.AlarmAction.GET
                && (request.getAlarm() == AlarmType.NONE || request.getAlarm() == AlarmType.NOSPACE);
        return !listsIt
                ? reply
                : Reply.of(
                        listed -> reply.complete(listed.toBuilder()
                                .clearAlarms()
                                .addAllAlarms(memory.withAlarm(listed.getAlarmsList()))
                                .build()),
                        reply::fail);
    }

    @Override
    public void status(RequestContext context, StatusRequest request, Reply<StatusResponse> reply) {
        calls.admitAtLearner(context, request, reply, caller -> {
            StatusResponse described;
            try {
                described = status.describe(header.get());
            } catch (StorageException failed) {
                // The member is about to end for that
                reply.fail(new KvorumException(ErrorCode.STOPPED));
                return;
            }
            reply.complete(described);
        });
    }

    @Override
    public void defragment(RequestContext context, DefragmentRequest request, Reply<DefragmentResponse> reply) {
        calls.admit(
                context,
                request,
                reply,
                caller -> backend.defragment().whenComplete((nothing, failure) -> {
                    if (failure == null) {
                        reply.complete(DefragmentResponse.getDefaultInstance());
                    } else {
                        reply.fail(KvorumException.withText(
                                StatusCode.UNKNOWN,
                                String.valueOf(Completions.unwrap(failure).getMessage()),
                                Retry.SAFE));
                    }
                }));
    }

    @Override
    public void hash(RequestContext context, HashRequest request, Reply<HashResponse> reply) {
        calls.admit(
                context,
                request,
                reply,
                caller -> backendHash.compute(
                        hash -> reply.complete(HashResponse.newBuilder()
                                .setHeader(header.get().toMessage())
                                .setHash(hash)
                                .build()),
                        reply::fail));
    }

    @Override
    public void hashKv(RequestContext context, HashKVRequest request, Reply<HashKVResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            if (!lanes.offerScan(() -> computeHashKv(request, reply))) {
                reply.fail(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
            }
        });
    }

    private void computeHashKv(HashKVRequest request, Reply<HashKVResponse> reply) {
        try {
            KeyHash hash = hashMeters.ofRevisions(() -> store.hash(request.getRevision()));
            reply.complete(HashKVResponse.newBuilder()
                    .setHeader(header.get().toMessage())
                    .setHash(hash.hash())
                    .setCompactRevision(hash.compactRevision())
                    .setHashRevision(hash.hashRevision())
                    .build());
        } catch (KvorumException refusal) {
            reply.fail(refusal);
        }
    }

    @Override
    public void snapshot(RequestContext context, SnapshotRequest request, Sink<SnapshotResponse> sink) {
        calls.streams()
                .serverStream(
                        context,
                        sink,
                        (call, chunks) -> calls.admitAtLearner(
                                call, request, CallGate.refusing(chunks), caller -> backups.send(call, chunks)));
    }

    @Override
    public void moveLeader(RequestContext context, MoveLeaderRequest request, Reply<MoveLeaderResponse> reply) {
        calls.admit(context, request, reply, caller -> {
            if (request.getTargetID() == 0) {
                reply.fail(new KvorumException(
                        transfer.mayAsk() ? ErrorCode.BAD_LEADER_TRANSFEREE : ErrorCode.NOT_LEADER));
            } else {
                transfer.begin(context, new MemberId(request.getTargetID()), reply);
            }
        });
    }

    @Override
    public void downgrade(RequestContext context, DowngradeRequest request, Reply<DowngradeResponse> reply) {
        calls.admit(context, request, reply, caller -> downgrades.answer(context, caller, request, reply));
    }
}
