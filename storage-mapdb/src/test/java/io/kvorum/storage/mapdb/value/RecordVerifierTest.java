package io.kvorum.storage.mapdb.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordVerifierTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, ValueRecord.HEADER_BYTES, 50, 10_000})
    void everyFlippedBitAndAnIncompleteRecordAreDetectedWithAnyBlockSize(int blockBytes) {
        ByteBuffer records = ByteBuffer.allocate(1_000);
        for (String value : new String[] {"short", "compressible".repeat(50), "last"}) {
            records.put(ValueRecord.encode(Bytes.utf8("rows"), Bytes.utf8("key"), Bytes.utf8(value), new byte[1_000])
                    .toByteBuffer());
        }
        byte[] file = Arrays.copyOf(records.array(), records.position());

        assertThat(isIntact(file, blockBytes)).isTrue();
        assertThat(isIntact(Arrays.copyOf(file, file.length - 1), blockBytes)).isFalse();
        assertThat(isIntact(Arrays.copyOf(file, file.length + 1), blockBytes)).isFalse();
        assertThat(isIntact(new byte[file.length], blockBytes)).isFalse();
        for (int bit = 0; bit < file.length * Byte.SIZE; bit++) {
            byte[] damaged = file.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertThat(isIntact(damaged, blockBytes)).as("bit %d", bit).isFalse();
        }
    }

    private static boolean isIntact(byte[] file, int blockBytes) {
        RecordVerifier verifier = new RecordVerifier(new ValueFile(1, file.length, 0, 0));
        boolean intact = true;
        for (int position = 0; position < file.length; position += blockBytes) {
            intact = verifier.add(ByteBuffer.wrap(file, position, Math.min(blockBytes, file.length - position)));
        }
        return intact;
    }
}
