package io.kvorum.wal.chronicle.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.cleaner.CleanerServiceLocator;
import net.openhft.chronicle.core.cleaner.spi.ByteBufferCleanerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of Chronicle's warnings reach the log. */
final class ChronicleWarningsTest {
    private final Queue<String> warnings = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void listen() {
        Jvm.setWarnExceptionHandler((logger, message, failure) -> warnings.add(message));
    }

    @AfterEach
    void restore() {
        Jvm.resetExceptionHandlers();
    }

    @Test
    void memoryThatAnotherThreadTakesMeanwhileIsNoLeak() {
        checkWhileAnotherThreadAllocates();
        assertThat(warnings)
                .as("what Chronicle says by itself")
                .singleElement()
                .satisfies(alarm -> assertThat(alarm).contains("does not free direct memory"));
        warnings.clear();
        ChronicleWarnings.suppress();
        checkWhileAnotherThreadAllocates();
        assertThat(warnings).isEmpty();
    }

    @Test
    void allOtherWarningsAreHeard() throws InterruptedException {
        Thread other = new Thread(() -> Jvm.warn().on(CleanerServiceLocator.class, "on another thread"));
        ChronicleWarnings.suppress();
        Jvm.warn().on(ChronicleWarningsTest.class, "something else");
        other.start();
        other.join();
        assertThat(warnings).containsExactly("something else", "on another thread");
    }

    /** Can fail only on Java 26 and later. */
    @Test
    void aNewSegmentCausesNoWarningOfInterrupts(@TempDir Path directory) throws IOException {
        try (SegmentAppender appender = Writing.MAPPED.appender(Volume.local(), directory, 1 << 20)) {
            appender.append(new byte[8], 0, 8);
        }
        assertThat(warnings).noneMatch(warning -> warning.contains("interrupt"));
    }

    /** The check with the three readings that it takes: before, after it has allocated 4 KiB, after it has freed them. */
    private static void checkWhileAnotherThreadAllocates() {
        Iterator<Long> readings = List.of(0L, 4096L, 4096L - 4096 + 65_536).iterator();
        LongSupplier used = readings::next;
        try {
            Method check = CleanerServiceLocator.class.getDeclaredMethod(
                    "verifySelectedCleaner", ByteBufferCleanerService.class, LongSupplier.class);
            check.setAccessible(true);
            check.invoke(null, CleanerServiceLocator.cleanerService(), used);
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("Chronicle checks in another way now", changed);
        }
    }
}
