package io.kvorum.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.HeapStorage;
import io.kvorum.state.origin.Origin;
import io.kvorum.state.origin.RestoredOrigin;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RestoredOriginTest {
    private static final Membership FOUNDERS =
            new Membership(List.of(new Member(new MemberId(1), List.of("http://n1:2380"), false)), List.of());

    /** Members that were restored by different releases compare these IDs. */
    @Test
    void theStoredIdNeverChanges() {
        assertThat(originAfter(state -> {}).id()).hasToString("6f72670167c7cc0a");
    }

    @Test
    void itIgnoresHowFarTheMemberWasWithItsUpkeep() {
        Origin upkept = originAfter(state -> {
            WriteBatch batch = new WriteBatch();
            while (state.keys().isCompactionPending()) {
                state.keys().compactStep(batch, 100);
            }
            state.leases().applyCheckpoint(Entries.LEASE, 17);
            state.leases().writeTo(batch);
            state.storage().apply(batch);
        });

        assertThat(upkept).isEqualTo(originAfter(state -> {}));
    }

    @Test
    void itChangesWithEverythingThatClientsCanObserve() {
        Stream<Consumer<ReplicatedState>> changes = Stream.of(
                state -> {},
                state -> put(state, "one"),
                state -> put(state, "two"),
                state -> compact(state, 4),
                state -> Entries.apply(
                        state,
                        Operations.LEASE_GRANT,
                        LeaseGrantRequest.newBuilder().setID(8).setTTL(60).build()),
                state -> addRole(state, "writer"),
                state -> Entries.apply(
                        state,
                        Operations.ALARM,
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                                .setMemberID(1)
                                .setAlarm(AlarmType.NOSPACE)
                                .build()));

        assertThat(changes.map(RestoredOriginTest::originAfter)).doesNotHaveDuplicates();
    }

    @Test
    void aCopiedStateLosesItsEarlierOriginAndKeepsItsRemovedMembers() {
        StorageBackend storage = filled(state -> {});
        MemberId removed = new MemberId(2);
        Membership first = RestoredOrigin.record(
                ReplicatedState.open(storage), new Membership(FOUNDERS.members(), List.of(removed)));
        put(ReplicatedState.open(storage), "later");

        Membership second = RestoredOrigin.record(ReplicatedState.open(storage), first);

        assertThat(second.removed()).hasSize(2).contains(removed).isNotEqualTo(first.removed());
        assertThat(ReplicatedState.open(storage).cluster().membership()).isEqualTo(second);
    }

    private static Origin originAfter(Consumer<ReplicatedState> change) {
        return Origin.in(RestoredOrigin.record(ReplicatedState.open(filled(change)), FOUNDERS)
                        .removed())
                .orElseThrow();
    }

    private static StorageBackend filled(Consumer<ReplicatedState> change) {
        StorageBackend storage = new HeapStorage();
        ReplicatedState state = ReplicatedState.open(storage);
        Entries.fill(state, 3, i -> "key" + i, true);
        put(state, "overwritten");
        put(state, "overwritten too");
        put(state, "current");
        compact(state, 3);
        addRole(state, "reader");
        change.accept(state);
        return storage;
    }

    private static void put(ReplicatedState state, String value) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key0"));
        Entries.apply(
                state,
                Operations.PUT,
                put.setValue(ByteString.copyFromUtf8(value)).build());
    }

    private static void compact(ReplicatedState state, long revision) {
        Entries.apply(
                state,
                Operations.COMPACT,
                CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private static void addRole(ReplicatedState state, String name) {
        Entries.apply(
                state,
                Operations.ROLE_ADD,
                AuthRoleAddRequest.newBuilder().setName(name).build());
    }
}
