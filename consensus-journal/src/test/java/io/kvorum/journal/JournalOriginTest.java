package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.journal.store.StoredSnapshot;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class JournalOriginTest {
    private static final String REFUSAL = "the journal did not begin with this backup";
    private static final long ORIGIN = 7;

    private final SimulatedDatabase journal = new SimulatedConnections(1).database();

    @Test
    void aJournalThatBeganEmptyIsRefused() {
        journal.create(1, 0);

        assertThatThrownBy(this::restore).hasMessageContaining(REFUSAL);
    }

    @Test
    void theJournalThatAnotherRestoredMemberHasCreatedIsAccepted() {
        journal.create(1, 1);
        assertThatCode(this::restore).doesNotThrowAnyException();

        storeSnapshot(ORIGIN, 2);
        assertThatCode(this::restore).doesNotThrowAnyException();
    }

    @Test
    void aJournalWithASnapshotOfAnotherOriginIsRefused() {
        journal.create(1, 1);
        storeSnapshot(ORIGIN + 1);

        assertThatThrownBy(this::restore).hasMessageContaining(REFUSAL);
    }

    private void restore() {
        JournalOrigin.require(new AppliedState(1, 1, without(ORIGIN)), journal, journal.head());
    }

    private void storeSnapshot(long... removed) {
        long epoch = journal.lead(journal.head(), 1).epoch();
        SnapshotDescription description = new SnapshotDescription(new SnapshotMeta(1, 1, without(removed), 0, 0), 0);
        journal.completeSnapshot(new StoredSnapshot(epoch, 1, description.encode()));
    }

    private static Membership without(long... removed) {
        return new Membership(
                List.of(), LongStream.of(removed).mapToObj(MemberId::new).toList());
    }
}
