package io.kvorum.wal.chronicle.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Documents that are gathered, beside those that are written one by one. */
final class ChannelAppenderTest {
    private static final byte[] HEAD = new byte[32];

    private final MemoryFile file = new MemoryFile();
    private final ChannelAppender gathering = new ChannelAppender(file, true);

    @Test
    void oneCallWritesAllThatWaitForASync() throws IOException {
        for (int i = 0; i < 20; i++) {
            append(gathering, i);
        }
        assertThat(file.writes).isZero();
        gathering.flush();
        gathering.flush();
        assertThat(file.writes).isEqualTo(1);
    }

    @Test
    void theFileIsTheSameWhetherTheyAreGatheredOrNot() throws IOException {
        MemoryFile other = new MemoryFile();
        ChannelAppender single = new ChannelAppender(other, false);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 300; i++) {
            int length = random.nextInt(20) == 0 ? random.nextInt(200_000) : random.nextInt(700);
            assertThat(append(gathering, length)).isEqualTo(append(single, length));
            if (random.nextInt(10) == 0) {
                gathering.flush();
                assertThat(file.content).isEqualTo(other.content);
            }
        }
        gathering.close();
        assertThat(file.content).isEqualTo(other.content);
        assertThat(gathering.end()).isEqualTo(single.end());
    }

    /** They may have been acknowledged to the writer: a log without them must not go on. */
    @Test
    void afterAWriteThatFailedNothingIsWrittenAnyMore() throws IOException {
        append(gathering, 10);
        file.fails = true;
        assertThatThrownBy(gathering::flush)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("could not be written");
        file.fails = false;
        assertThatThrownBy(gathering::flush)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("could not be written");
        assertThatThrownBy(() -> append(gathering, 10)).isInstanceOf(UncheckedIOException.class);
        gathering.close();
        assertThat(file.writes).isZero();
    }

    private static long append(ChannelAppender appender, int length) throws VolumeFullException {
        byte[] payload = new byte[length];
        Arrays.fill(payload, (byte) ('a' + length % 26));
        return appender.append(HEAD, 0, HEAD.length, Bytes.wrap(payload));
    }

    private static final class MemoryFile implements VolumeFile {
        private final byte[] content = new byte[8 << 20];
        private int writes;
        private boolean fails;

        @Override
        public boolean read(ByteBuffer target, long position) {
            throw new UnsupportedOperationException("nothing is read here");
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            if (fails) {
                throw new VolumeFullException("No space left on device");
            }
            writes++;
            source.get(content, (int) position, source.remaining());
        }

        @Override
        public void sync() {}

        @Override
        public void truncate(long length) {}

        @Override
        public long length() {
            return content.length;
        }

        @Override
        public void close() {}
    }
}
