package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class EntryCodecTest {
    private static final List<JournalEntry> ENTRIES = List.of(
            new JournalEntry(JournalEntry.Kind.COMMAND, 7, 1L << 40, Bytes.utf8("put")),
            new JournalEntry(JournalEntry.Kind.BLANK, -1, 0, Bytes.EMPTY),
            new JournalEntry(JournalEntry.Kind.MEMBERSHIP, 9, 3, Bytes.utf8("members")));

    @Test
    void whatWasEncodedComesBack() {
        assertThat(EntryCodec.decode(EntryCodec.encode(ENTRIES))).isEqualTo(ENTRIES);
        assertThat(EntryCodec.decode(EntryCodec.encode(List.of()))).isEmpty();
    }

    @Test
    void oneWrongByteOrAMissingEndIsNoticed() {
        byte[] whole = EntryCodec.encode(ENTRIES).toByteArray();
        for (int i = 0; i < whole.length; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 0x10;
            assertThatThrownBy(() -> EntryCodec.decode(Bytes.wrap(damaged)))
                    .isInstanceOf(IllegalArgumentException.class);
            Bytes cut = Bytes.wrap(whole, 0, i);
            assertThatThrownBy(() -> EntryCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void messagesOfStrangersAreRefusedInOneWay() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(30)];
            random.nextBytes(bytes);
            if (bytes.length > 0) {
                bytes[0] = (byte) random.nextInt(5);
            }
            try {
                PeerMessage message = PeerMessage.decode(Bytes.wrap(bytes));
                assertThat(PeerMessage.decode(message.encode())).isEqualTo(message);
            } catch (IllegalArgumentException senseless) {
                assertThat(senseless).hasMessageNotContaining("null");
            }
        }
    }
}
