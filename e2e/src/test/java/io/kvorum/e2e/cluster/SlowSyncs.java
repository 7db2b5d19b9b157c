package io.kvorum.e2e.cluster;

import io.kvorum.e2e.Programs;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;

/** Delays every sync of a running member with strace's fault injection, until it is closed. */
final class SlowSyncs implements AutoCloseable {
    private static final String CALLS = "fsync,fdatasync,msync";

    private final Process strace;

    SlowSyncs(ClusterMember member, Duration delay) throws IOException {
        Path messages = member.process().directory().resolve("strace.log");
        strace = new ProcessBuilder(
                        Programs.require("strace").toString(),
                        "--follow-forks",
                        "--output=/dev/null",
                        "--trace=" + CALLS,
                        "--inject=" + CALLS + ":delay_enter=" + delay.toMillis() + "ms",
                        "--attach=" + member.process().pid())
                .redirectError(messages.toFile())
                .start();
        Await.until(
                () -> "strace: " + read(messages),
                () -> !strace.isAlive() || read(messages).contains("attached"));
        Assumptions.assumeFalse(read(messages).contains("not permitted"), "may not trace another process here");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        strace.destroy();
        strace.onExit().join();
    }
}
