package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever happened to a log, each record that is intact is read, and no other. */
@Tag("slow")
final class LogRescueTest {
    private static final int RECORDS = 2000;
    private static final int ROUNDS = 15;

    @TempDir
    private Path temporary;

    private Path directory;
    private final Map<Long, String> written = new TreeMap<>();

    @BeforeEach
    void writeTwice() {
        directory = temporary.resolve("wal");
        for (int life = 0; life < 2; life++) {
            try (TestLog log = TestLog.open(directory)) {
                for (int i = 0; i < RECORDS / 2; i++) {
                    String text = "record " + life + " " + i + " " + "x".repeat(i);
                    log.append(text);
                    written.put(log.log().appendedLsn(), text);
                }
                log.sync();
            }
        }
    }

    @Test
    void allOfAWholeLogIsRead() {
        assertThat(rescue()).isEqualTo(written);
    }

    @Test
    void allButWhatIsDamagedIsRead() throws IOException {
        List<SegmentEditor.Place> places = new SegmentEditor(directory).records();
        for (int round = 0; round < ROUNDS; round++) {
            SplittableRandom random = new SplittableRandom(round);
            SegmentEditor.Place place = places.get(random.nextInt(places.size()));
            byte[] before = Files.readAllBytes(place.file());
            byte[] garbage = new byte[1 + random.nextInt(5000)];
            random.nextBytes(garbage);
            long from = Math.min(place.header() + random.nextInt(40), before.length - garbage.length);
            SegmentEditor.write(place.file(), from, garbage);

            Map<Long, String> expected = new TreeMap<>(written);
            places.stream()
                    .filter(other -> other.file().equals(place.file())
                            && other.header() < from + garbage.length
                            && other.header() + 32 + other.payloadLength() > from)
                    .forEach(hit -> expected.remove(hit.lsn()));
            assertThat(rescue()).as("round " + round).isEqualTo(expected);
            Files.write(place.file(), before);
        }
    }

    /** The checksums cover a number that is in that file alone. */
    @Test
    void aLogWithoutItsFormatFileIsRead() throws IOException {
        Files.delete(directory.resolve("FORMAT"));
        assertThatThrownBy(() -> TestLog.open(directory)).isInstanceOf(WalCorruptionException.class);
        assertThat(rescue()).isEqualTo(written);
    }

    private Map<Long, String> rescue() {
        Map<Long, String> read = new TreeMap<>();
        List<Long> order = new ArrayList<>();
        WalFactory factory = LogKind.CHRONICLE.factory();
        try (ThreadedRuntime runtime = new ThreadedRuntime(temporary)) {
            factory.create(Config.builder(factory.configKeys()).build(), TestLog.context(directory, runtime, 1024))
                    .rescue((lsn, type, payload) -> {
                        order.add(lsn);
                        read.put(lsn, TestLog.text(payload));
                    });
        }
        assertThat(order).isSorted().doesNotHaveDuplicates();
        return read;
    }
}
