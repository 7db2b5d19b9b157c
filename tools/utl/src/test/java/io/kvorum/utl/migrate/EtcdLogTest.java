package io.kvorum.utl.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.spi.ComponentException;
import io.kvorum.utl.migrate.EtcdLog.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EtcdLogTest {
    private static final String FIRST = "0000000000000000-0000000000000000.wal";

    /** The beginning of a log that {@code etcdctl snapshot restore} of 3.4.23 has written. */
    private static final String WRITTEN_BY_ETCD = "0400000000000084080410000000000020000000000000000801"
            + "10bb81c7fc051a1608cdd2918bd2b881cf8e0110b298eaf1948386fccd010e0000000000008208051094bbc7ed0e1a04080010000000";

    @TempDir
    private Path directory;

    private final EtcdLogFiles.Builder log = new EtcdLogFiles.Builder()
            .add(
                    EtcdLogFiles.METADATA,
                    new Fields.Builder().number(1, 7).number(2, 9).build());

    @Test
    void idsAndEntriesBehindTheDatabaseAreRead() throws IOException {
        entries(1, 1, 5);
        write(log.build());
        EtcdLog read = scan();
        assertThat(read.memberId()).isEqualTo(7);
        assertThat(read.clusterId()).isEqualTo(9);
        assertThat(read(3)).extracting(Entry::index).containsExactly(4L, 5L);
        assertThat(read(3).get(0).data()).isEqualTo(ByteString.copyFromUtf8("entry 4"));
    }

    @Test
    void whatEtcdWroteIsReadAndWrittenAlike() throws IOException {
        byte[] bytes = HexFormat.of().parseHex(WRITTEN_BY_ETCD);
        write(Arrays.copyOf(bytes, bytes.length + 1024));
        EtcdLog read = scan();
        assertThat(Long.toHexString(read.memberId())).isEqualTo("8e9e05c52164694d");
        assertThat(Long.toHexString(read.clusterId())).isEqualTo("cdf818194e3a8c32");
        byte[] same = new EtcdLogFiles.Builder()
                .add(
                        EtcdLogFiles.METADATA,
                        new Fields.Builder()
                                .number(1, read.memberId())
                                .number(2, read.clusterId())
                                .build())
                .add(
                        EtcdLogFiles.SNAPSHOT,
                        new Fields.Builder().number(1, 0).number(2, 0).build())
                .build();
        assertThat(same).startsWith(bytes);
    }

    @Test
    void overruledEntriesDoNotCount() throws IOException {
        entries(1, 1, 5);
        entries(2, 3, 3);
        write(log.build());
        assertThat(read(0)).extracting(Entry::term).containsExactly(1L, 1L, 2L);
    }

    @Test
    void aRecordThatACrashCutOffIsNoDamage() throws IOException {
        entries(1, 1, 2);
        byte[] whole = log.build();
        log.add(EtcdLogFiles.ENTRY, entry(1, 3, "x".repeat(4000)));
        byte[] torn = Arrays.copyOf(log.build(), log.build().length);
        Arrays.fill(torn, whole.length + 2048, torn.length, (byte) 0);
        write(torn);
        assertThat(read(0)).hasSize(2);
    }

    @Test
    void damageIsRefusedWithFileAndPosition() throws IOException {
        entries(1, 1, 3);
        byte[] damaged = log.build();
        damaged[damaged.length - 20] ^= 1;
        write(damaged);
        assertThatThrownBy(this::scan)
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll(FIRST, "position");
    }

    @Test
    void aLogCoversOnlyTheEntriesAfterItsLastGap() throws IOException {
        entries(1, 1, 2);
        entries(1, 5, 6);
        write(log.build());
        assertThat(scan().hasAllAfter(3)).isFalse();
        assertThat(scan().hasAllAfter(4)).isTrue();
    }

    @Test
    void aSnapshotFromTheLeaderIsAGapEvenWithoutLaterEntries() throws IOException {
        entries(1, 1, 2);
        log.add(EtcdLogFiles.HARD_STATE, new Fields.Builder().number(3, 9).build());
        write(log.build());
        assertThat(scan().hasAllAfter(2)).isFalse();
        assertThat(scan().hasAllAfter(9)).isTrue();
    }

    @Test
    void streamingYieldsTheSameEntriesAsOverwritingAList() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<Entry> expected = new ArrayList<>();
        for (long term = 1; term <= 100; term++) {
            int kept = Math.max(0, expected.size() - random.nextInt(6));
            expected.subList(kept, expected.size()).clear();
            for (long index = kept + 1L, last = index + random.nextInt(6); index <= last; index++) {
                entries(term, index, index);
                expected.add(new Entry(index, term, EtcdLog.COMMAND, ByteString.copyFromUtf8("entry " + index)));
            }
            write(log.build());
            assertThat(read(0)).as("term %d", term).isEqualTo(expected);
        }
    }

    @Test
    void aMissingFileIsNamed() throws IOException {
        write(log.build());
        Files.write(directory.resolve("0000000000000002-0000000000000009.wal"), log.build());
        assertThatThrownBy(this::scan).hasMessageContaining("missing between");
    }

    private EtcdLog scan() throws IOException {
        try (EtcdDirectoryLock lock = lock()) {
            return EtcdLog.scan(lock);
        }
    }

    private List<Entry> read(long after) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (EtcdDirectoryLock lock = lock()) {
            EtcdLog.scan(lock).read(after, entries::add);
        }
        return entries;
    }

    private EtcdDirectoryLock lock() throws IOException {
        return EtcdDirectoryLock.acquire(directory, directory, Duration.ofSeconds(10));
    }

    private void write(byte[] file) throws IOException {
        Files.write(directory.resolve(FIRST), file);
    }

    private void entries(long term, long from, long to) {
        for (long index = from; index <= to; index++) {
            log.add(EtcdLogFiles.ENTRY, entry(term, index, "entry " + index));
        }
    }

    private static byte[] entry(long term, long index, String data) {
        return new Fields.Builder()
                .number(1, EtcdLog.COMMAND)
                .number(2, term)
                .number(3, index)
                .bytes(4, data.getBytes(java.nio.charset.StandardCharsets.UTF_8))
                .build();
    }
}
