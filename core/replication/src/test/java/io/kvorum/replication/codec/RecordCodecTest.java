package io.kvorum.replication.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.ForwardingRefusal;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecordCodecTest {
    private static final MemberId FROM = new MemberId(2);
    private static final Membership MEMBERS =
            new Membership(List.of(new Member(FROM, List.of("http://ü:2380"), false)), List.of(new MemberId(-1)));
    private static final List<PeerMessage> SAMPLES = List.of(
            batch(5, 3),
            new PeerMessage.ForwardedProposals(
                    3, 9, 1, List.of(new ForwardedCommand(ProposalKind.INTERNAL, Bytes.EMPTY))),
            new PeerMessage.ProposalsRefused(3, 9, 1, 300, ForwardingRefusal.NO_SPACE),
            new PeerMessage.ReadIndexRequest(3, Long.MIN_VALUE),
            new PeerMessage.ReadIndexResponse(3, -1, 7),
            new PeerMessage.SnapshotOffer(3, new SnapshotMeta(5, 2, MEMBERS, 9, -9)));

    private final RecordCodec codec = new RecordCodec(Own.class);

    private sealed interface Own extends PeerMessage {}

    private record Batch(long term, long previousIndex, long previousTerm, List<LogEntry> entries)
            implements Own, PeerMessage.WithEntries {}

    sealed interface Unsupported extends PeerMessage {
        record Ratio(long term, double value) implements Unsupported {}
    }

    @Test
    void messagesSurviveARoundTrip() {
        SAMPLES.forEach(message -> assertThat(roundTrip(message)).isEqualTo(message));
    }

    @Test
    void truncatedAndExtendedMessagesAreRejected() {
        for (PeerMessage message : SAMPLES) {
            byte[] whole = codec.encode(message).head().toByteArray();
            for (int length = 0; length <= whole.length + 1; length++) {
                Bytes changed = Bytes.wrap(Arrays.copyOf(whole, length));
                if (length != whole.length) {
                    assertThatThrownBy(() -> codec.decode(FROM, changed)).isInstanceOf(RuntimeException.class);
                }
            }
        }
    }

    @Test
    void aLengthIsCheckedBeforeMemoryIsAllocated() {
        byte[] whole = codec.encode(batch(5, 3)).head().toByteArray();
        ByteBuffer.wrap(whole).putInt(whole.length - "put".length() - Integer.BYTES, Integer.MAX_VALUE);
        assertThatThrownBy(() -> codec.decode(FROM, Bytes.wrap(whole))).hasMessageContaining("truncated");
    }

    @Test
    void entriesAreValidated() {
        assertThatThrownBy(() -> roundTrip(batch(6, 3))).hasMessageContaining("not consecutive");
        assertThatThrownBy(() -> roundTrip(batch(5, 4))).hasMessageContaining("future term");
    }

    @Test
    void unsupportedTypesAreNamedAtCreation() {
        assertThatThrownBy(() -> new RecordCodec(Unsupported.class)).hasMessageContaining("cannot encode double");
        assertThatThrownBy(() -> new RecordCodec(PeerMessage.class)).hasMessageContaining("sealed");
    }

    private PeerMessage roundTrip(PeerMessage message) {
        return codec.decode(FROM, codec.encode(message).head());
    }

    private static Batch batch(long index, long term) {
        return new Batch(
                3,
                4,
                2,
                List.of(new LogEntry(
                        index,
                        term,
                        LogEntry.Kind.COMMAND,
                        Bytes.utf8("a put b").slice(2, 3))));
    }
}
