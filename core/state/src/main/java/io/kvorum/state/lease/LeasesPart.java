package io.kvorum.state.lease;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.etcdserverpb.LeaseCheckpointRequest;
import io.kvorum.api.etcdserverpb.LeaseCheckpointResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeResponse;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.part.Turn;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leases, and the requests that grant and end them. */
public final class LeasesPart implements ReplicatedPart {
    /** Estimated bytes that a lease adds to the storage. */
    public static final long GRANT_COST = 64;

    private static final Logger LOGGER = LoggerFactory.getLogger(LeasesPart.class);

    private final LeaseTable<?> leases;
    private final Function<List<ByteString>, RevisionChanges> deleteKeys;
    private final Supplier<Header> header;

    /**
     * @param deleteKeys deletes the keys of a lease that has ended, in ascending order and one revision (R123); null if none
     *     exists
     * @param header of this member with the newest revision, published or not
     */
    public LeasesPart(
            LeaseTable<?> leases, Function<List<ByteString>, RevisionChanges> deleteKeys, Supplier<Header> header) {
        this.leases = leases;
        this.deleteKeys = deleteKeys;
        this.header = header;
    }

    @Override
    public List<Keyspace> keyspaces() {
        return LeaseTable.keyspaces();
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(
                Handler.answering(Operations.LEASE_GRANT, this::grant)
                        .permittedBy((request, rights) -> rights.requireIdentity())
                        .checkedBy(request -> LeaseRules.checkDecided(request.getID(), request.getTTL()))
                        .costing(request -> GRANT_COST),
                Handler.answering(Operations.LEASE_REVOKE, this::revoke)
                        .permittedBy((request, rights) -> rights.requireWriteOfEach(leases.keysOf(request.getID()))),
                // A leader says how much time is left for its term only; that a lease was renewed is always true.
                Handler.answering(Operations.LEASE_CHECKPOINT, this::checkpoint)
                        .checkedBy(request -> request.getCheckpointsList()
                                .forEach(one -> LeaseRules.checkRemaining(one.getRemainingTTL())))
                        .evenDuringCorruption());
    }

    private LeaseCheckpointResponse checkpoint(LeaseCheckpointRequest request, Turn turn) {
        request.getCheckpointsList().forEach(one -> leases.applyCheckpoint(one.getID(), one.getRemainingTTL()));
        return LeaseCheckpointResponse.newBuilder()
                .setHeader(header.get().toMessage())
                .build();
    }

    private LeaseGrantResponse grant(LeaseGrantRequest request, Turn turn) {
        leases.applyGrant(request.getID(), request.getTTL());
        return LeaseGrantResponse.newBuilder()
                .setHeader(header.get().toMessage())
                .setID(request.getID())
                .setTTL(request.getTTL())
                .build();
    }

    private LeaseRevokeResponse revoke(LeaseRevokeRequest request, Turn turn) {
        RevisionChanges deleted = deleteKeys.apply(leases.applyRevoke(request.getID()));
        if (deleted != null) {
            turn.changed(deleted);
        }
        return LeaseRevokeResponse.newBuilder()
                .setHeader(header.get().toMessage())
                .build();
    }

    /** Attaches a stored pair after other rows were taken over (R136). */
    public void reattach(ByteString key, long lease) {
        if (!leases.reattach(key, lease)) {
            LOGGER.warn("a stored key refers to lease {}, which does not exist", Long.toHexString(lease));
        }
    }

    @Override
    public void drainInto(WriteBatch batch) {
        leases.writeTo(batch);
    }

    @Override
    public void afterPublication() {
        leases.afterPublication();
    }

    @Override
    public Replacement beginReplacement() {
        return leases.beginReplacement();
    }
}
