package io.kvorum.state.mvcc.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientKeyTest {
    private static final int PAIRS = 17;

    /** Far more than it takes on a slow machine, and far less than comparing each with each would. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @Test
    void aTableOfKeysWithOneHashStaysFast() {
        Map<ClientKey, Integer> table = new HashMap<>();
        assertTimeoutPreemptively(PATIENCE, () -> {
            for (int i = 0; i < 1 << PAIRS; i++) {
                table.put(key(i), i);
            }
            for (int i = 0; i < 1 << PAIRS; i++) {
                assertThat(table.get(key(i))).isEqualTo(i);
            }
        });
        assertThat(key(1)).hasSameHashCodeAs(key(2));
    }

    /** "Aa" and "BB" have the same hash, and so have all words made of them. */
    private static ClientKey key(int number) {
        StringBuilder key = new StringBuilder();
        for (int bit = 0; bit < PAIRS; bit++) {
            key.append((number >> bit & 1) == 0 ? "Aa" : "BB");
        }
        return new ClientKey(ByteString.copyFromUtf8(key.toString()));
    }
}
