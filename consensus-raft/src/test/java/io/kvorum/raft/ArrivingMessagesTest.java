package io.kvorum.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.raft.core.message.CommitPoint;
import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.codec.ArrivingMessages;
import io.kvorum.replication.codec.MessageCodec;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.tck.sim.RecordedMetrics;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whatever bytes arrive: a message comes out of them, or a refusal. */
final class ArrivingMessagesTest {
    private static final MemberId SENDER = new MemberId(2);
    private static final int PAYLOAD_MAX = 1_000;
    private static final Bytes COMMAND = Bytes.utf8("command");
    private static final int MUTATIONS = 20_000;

    private final RecordedMetrics metrics = new RecordedMetrics();
    private final ArrivingMessages arriving = new ArrivingMessages(
            new RaftCodec(),
            PAYLOAD_MAX,
            (origin, term, command) -> command.equals(COMMAND),
            metrics.counter("refused", ""));

    private static PeerMessage forwarded(Bytes command) {
        return new PeerMessage.ForwardedProposals(3, 9, 1, List.of(new ForwardedCommand(ProposalKind.CLIENT, command)));
    }

    private static PeerMessage append(Bytes payload) {
        return new Message.AppendRequest(3, 5, 2, 5, List.of(new LogEntry(6, 3, LogEntry.Kind.COMMAND, payload)));
    }

    private static byte[] bytes(PeerMessage message) {
        MessageCodec.Encoded encoded = new RaftCodec().encode(message);
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        whole.writeBytes(encoded.head().toByteArray());
        for (Bytes part : encoded.shared()) {
            whole.writeBytes(part.toByteArray());
        }
        return whole.toByteArray();
    }

    private PeerMessage read(byte[] bytes) {
        return arriving.read(SENDER, Bytes.wrap(bytes));
    }

    private void assertRefused(byte[] bytes) {
        assertThatThrownBy(() -> read(bytes)).isInstanceOf(ImplausibleMessageException.class);
    }

    @Test
    void changedAndCutMessagesAreReadOrRefused() {
        SplittableRandom random = new SplittableRandom(7);
        SnapshotMeta snapshot = new SnapshotMeta(
                5, 2, new Membership(List.of(new Member(SENDER, List.of("http://n2:2380"), false)), List.of()), 9, 9);
        List<PeerMessage> messages = List.of(
                forwarded(COMMAND),
                append(COMMAND),
                new PeerMessage.SnapshotOffer(3, snapshot),
                new Message.VoteRequest(3, 6, 2, true, new CommitPoint(5, 2)),
                new Message.AppendRejected(3, 6, 5, 2));
        int read = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            byte[] bytes = bytes(messages.get(i % messages.size()));
            byte[] changed =
                    Arrays.copyOf(bytes, random.nextInt(4) == 0 ? random.nextInt(bytes.length + 9) : bytes.length);
            for (int k = random.nextInt(4); k > 0 && changed.length > 0; k--) {
                changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            }
            try {
                read(changed);
                read++;
            } catch (ImplausibleMessageException refused) {
                // All else fails the test
            }
        }
        assertThat(read).isBetween(MUTATIONS / 100, MUTATIONS);
    }

    @Test
    void lengthsThatLieAreRefused() {
        byte[] message = bytes(append(COMMAND));
        int count = 34;
        assertThat(message[count + 3]).as("number of entries").isEqualTo((byte) 1);
        message[count] = 0x7f;
        assertRefused(message);
        message[count] = (byte) 0xff;
        assertRefused(message);
        assertRefused(Arrays.copyOf(bytes(append(COMMAND)), 100));
    }

    @Test
    void whatFitsIntoNoRecordOrIsNoCommandStaysOutside() {
        assertThat(read(bytes(forwarded(COMMAND)))).isEqualTo(forwarded(COMMAND));
        assertRefused(bytes(append(Bytes.wrap(new byte[PAYLOAD_MAX + 1]))));
    }

    @Test
    void ofCommandsThatTravelTogetherOnlyTheWrongOnesAreRefused() {
        ForwardedCommand right = new ForwardedCommand(ProposalKind.CLIENT, COMMAND);
        ForwardedCommand wrong = new ForwardedCommand(ProposalKind.CLIENT, Bytes.utf8("something else"));
        ForwardedCommand tooLong = new ForwardedCommand(ProposalKind.INTERNAL, Bytes.wrap(new byte[PAYLOAD_MAX + 1]));
        PeerMessage message = new PeerMessage.ForwardedProposals(3, 9, 1, List.of(right, wrong, right, tooLong));

        assertThat(read(bytes(message)))
                .isEqualTo(new PeerMessage.ForwardedProposals(
                        3, 9, 1, List.of(right, wrong.refused(), right, tooLong.refused())));
        assertThat(metrics.count("refused")).isEqualTo(2);
    }

    @Test
    void refusalsAreCounted() {
        arriving.refused(SENDER, new ImplausibleMessageException("wrong"));
        arriving.refused(SENDER, new ImplausibleMessageException("wrong again"));
        assertThat(metrics.count("refused")).isEqualTo(2);
    }
}
