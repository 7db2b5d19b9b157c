package io.kvorum.engine.lease;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.engine.config.ReadOnly;
import io.kvorum.state.lease.LeaseTable;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The leases of a read-only member, which has no leader to ask. Renewals are not in the log, so it reports each lease's granted TTL. */
public record ReadOnlyLeases(LeaseTable<TimedLease> table, ReadOnly readOnly) implements LeaseAuthority {
    @Override
    public Standing standing() {
        return Standing.FOLLOWS;
    }

    @Override
    public void timeToLiveAtLeader(
            long lease, boolean keys, Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvorumException> onFailure) {
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder().setID(lease).setTTL(-1);
        TimedLease found = table.find(lease);
        if (found != null) {
            response.setTTL(found.lifetimeSeconds()).setGrantedTTL(found.lifetimeSeconds());
            if (keys) {
                response.addAllKeys(found.keys());
            }
        }
        answer.accept(response.build());
    }

    @Override
    public void renewAtLeader(long lease, LongConsumer lifetimeSeconds, Consumer<KvorumException> onFailure) {
        onFailure.accept(readOnly.refusal());
    }

    @Override
    public void confirmLeadership(Runnable then, Runnable onFailure) {
        onFailure.run();
    }

    @Override
    public void awaitApplied(Runnable then, Consumer<KvorumException> onFailure) {
        onFailure.accept(readOnly.refusal());
    }

    @Override
    public void clearCheckpoint(long lease, Runnable then, Consumer<KvorumException> onFailure) {
        onFailure.accept(readOnly.refusal());
    }
}
