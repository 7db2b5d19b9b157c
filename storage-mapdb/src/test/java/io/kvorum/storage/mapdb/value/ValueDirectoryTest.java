package io.kvorum.storage.mapdb.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers share open files, which evictions and interrupts close under them. */
final class ValueDirectoryTest {
    private static final int FILES = 3;
    private static final int READS = 3_000;

    @TempDir
    Path root;

    @Test
    void readsSucceedWhileOtherReadersEvictFilesAndAreInterrupted() throws Exception {
        ValueDirectory directory = new ValueDirectory(Volume.local(), root, 1, 1);
        int length = write(directory);
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread other = new Thread(() -> {
            try {
                readAll(directory, length);
                done.complete(null);
            } catch (RuntimeException | AssertionError failed) {
                done.completeExceptionally(failed);
            }
        });
        other.start();
        for (int i = 0; i < READS; i++) {
            other.interrupt();
            assertThat(directory.read(1, 0, length).value()).isEqualTo(value(1));
        }
        done.get(1, TimeUnit.MINUTES);

        Thread.currentThread().interrupt();
        directory.read(1, 0, length);
        assertThat(Thread.interrupted()).as("the interrupt is preserved").isTrue();
        directory.close();
    }

    private static void readAll(ValueDirectory directory, int length) {
        for (int i = 0; i < READS; i++) {
            assertThat(directory.read(i % FILES, 0, length).value()).isEqualTo(value(i % FILES));
        }
    }

    private static int write(ValueDirectory directory) throws IOException {
        int length = 0;
        for (int number = 0; number < FILES; number++) {
            ValueRecord record = ValueRecord.encode(Bytes.utf8("key"), Bytes.utf8("k"), value(number), new byte[1_000]);
            try (VolumeFile file = directory.openForWriting(number)) {
                file.write(record.toByteBuffer(), 0);
            }
            length = record.length();
        }
        return length;
    }

    private static Bytes value(int number) {
        return Bytes.utf8(String.valueOf(number).repeat(500));
    }
}
