package io.kvorum.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.HeapStorage;
import io.kvorum.state.part.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a program does with a log and a storage, and no server. */
class ReplicatedStateTest {
    private final StorageBackend storage = new HeapStorage();

    /** As a member with this log would. */
    @Test
    void aProgramAppliesALogAndLooksAtTheResult() {
        List<CommittedEntry> log = List.of(put(1, "greeting", "hello"), put(2, "greeting", "good bye"));

        ReplicatedState state = ReplicatedState.open(storage);
        Applied applied = state.apply(log);
        List<Long> revisions = new ArrayList<>();
        applied.changes().forEach(change -> revisions.add(change.revision()));

        assertThat(revisions).containsExactly(2L, 3L);
        assertThat(state.keys().publishedRevision()).isEqualTo(3);
        assertThat(applied.results())
                .extracting(result -> result.operation().name())
                .containsOnly("Put");
    }

    @Test
    void anAnswerShowsTheRowsOfItsMomentAndARefusalItsReason() {
        PutRequest showing =
                request("greeting", "good bye").toBuilder().setPrevKv(true).build();
        PutRequest leased = request("other", "").toBuilder().setLease(7).build();
        Applied applied = ReplicatedState.open(storage)
                .apply(List.of(
                        put(1, "greeting", "hello"),
                        entry(2, Operations.PUT, showing),
                        put(3, "greeting", "and more"),
                        entry(4, Operations.PUT, leased)));

        PutAnswer shown =
                (PutAnswer) ((Outcome.Answered<?>) applied.results().get(1).outcome()).answer();
        assertThat(shown.toMessage().getPrevKv().getValue().toStringUtf8()).isEqualTo("hello");
        assertThat(applied.results().get(3).outcome())
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason().is(ErrorCode.LEASE_NOT_FOUND))
                                .isTrue());
    }

    @Test
    void whatWasAppliedIsThereWhenTheStorageIsOpenedAgain() {
        ReplicatedState.open(storage).apply(List.of(put(1, "a", "1")));
        ReplicatedState again = ReplicatedState.open(storage);
        assertThat(again.applied().index()).isEqualTo(1);
        assertThat(again.apply(List.of(put(2, "a", "2"))).changes().get(0).revision())
                .isEqualTo(3);
        assertThatThrownBy(() -> again.apply(List.of(put(4, "a", "4")))).hasMessageContaining("entry 4");
    }

    private static PutRequest request(String key, String value) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private static CommittedEntry put(long index, String key, String value) {
        return entry(index, Operations.PUT, request(key, value));
    }

    private static <Q extends MessageLite> CommittedEntry entry(long index, Operation<Q, ?> operation, Q request) {
        return new CommittedEntry.Command(
                index, 1, Command.encode(Caller.ANONYMOUS, operation, index, 1, 0, 0, request));
    }

    /** Paxos may deliver a deposed leader's entries after those of a successor, which has renewed the lease since. */
    @Test
    void aLeaseExpiryThatFollowsALaterTermIsIgnored() {
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setID(7).setTTL(5).build();
        PutRequest leased = request("lock", "").toBuilder().setLease(7).build();
        ReplicatedState.open(storage)
                .apply(List.of(
                        entry(1, Operations.LEASE_GRANT, grant),
                        new CommittedEntry.Blank(2, 2),
                        entry(3, Operations.PUT, leased)));
        ReplicatedState restarted = ReplicatedState.open(storage);

        assertThat(restarted.apply(List.of(expiry(4, 1))).changes()).isEmpty();
        assertThat(restarted.applied().term()).isEqualTo(2);
        assertThat(restarted.apply(List.of(expiry(5, 2))).changes()).hasSize(1);
    }

    private static CommittedEntry expiry(long index, long term) {
        LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setID(7).build();
        return new CommittedEntry.Command(
                index, term, Command.encode(Caller.ANONYMOUS, Operations.LEASE_REVOKE, index, 1, 0, term, revoke));
    }
}
