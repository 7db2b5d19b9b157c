package io.kvorum.server;

import io.kvorum.formats.log.LogFields;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.plugin.InstalledPlugins;
import io.kvorum.server.wiring.Node;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs {@code kvorum prepare} for a server that was started from an archive as it was unpacked, so that its next start is a fast one.
 * It begins when clients leave time for it, runs with the lowest priority, and ends with the server.
 *
 * <p>It is left out where it would be of no use or in the way: as process 1 of a container, whose files are thrown away with it, with
 * little memory, and where the archive's folder cannot be written to.
 */
final class BackgroundPreparation {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundPreparation.class);

    /** Set by the launcher if it has found nothing that belongs to this Java. */
    private static final String UNPREPARED_PROPERTY = "kvorum.unprepared";

    /** What others would miss least where there is more; the preparing JVM takes half a gigabyte for a moment. */
    private static final long HEAP_BYTES_MAX_ENOUGH = 768L << 20;

    private static final long DISK_BYTES_FREE = 1L << 30;
    private static final long PAUSE_MILLISECONDS = 1_000;

    private final Path home;
    private final Duration delay;

    private BackgroundPreparation(Path home, Duration delay) {
        this.home = home;
        this.delay = delay;
    }

    /** Empty if there is nothing to prepare, or no place for it. */
    static Optional<BackgroundPreparation> of(Configuration configuration) {
        Duration delay = configuration.get(PartSettings.PREPARE_AFTER);
        if (delay.isZero()
                || !Boolean.getBoolean(UNPREPARED_PROPERTY)
                || ProcessHandle.current().pid() == 1
                || Runtime.getRuntime().maxMemory() < HEAP_BYTES_MAX_ENOUGH) {
            return Optional.empty();
        }
        return Optional.ofNullable(System.getProperty(InstalledPlugins.HOME_PROPERTY))
                .map(Path::of)
                .filter(home -> Files.isWritable(home.resolve("lib")))
                .map(home -> new BackgroundPreparation(home, delay));
    }

    /** Returns at once. */
    void runBeside(Node node) {
        Thread thread = new Thread(() -> run(new Leisure(node)), "kvorum-prepare");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(Leisure leisure) {
        try {
            TimeUnit.NANOSECONDS.sleep(delay.toNanos());
            while (!leisure.getAsBoolean()) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLISECONDS);
            }
            if (Files.getFileStore(home.resolve("lib")).getUsableSpace() > DISK_BYTES_FREE) {
                prepareExclusively();
            }
        } catch (IOException failure) {
            LogFields.at(LOG, Level.INFO)
                    .addKeyValue("reason", failure.toString())
                    .log("failed to prepare fast startup");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Several members may run from one installation, as in {@code local-cluster}; only one of them builds the cache. */
    private void prepareExclusively() throws IOException, InterruptedException {
        Path lockFile = home.resolve("lib/prepared.lock");
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock != null) {
                prepare();
            }
        }
    }

    private void prepare() throws IOException, InterruptedException {
        LogFields.at(LOG, Level.INFO)
                .addKeyValue("directory", home.resolve("lib/prepared"))
                .log("preparing fast startup in the background (runs once; --prepare-after=0s disables it)");
        String launcher = home.resolve("bin/kvorum").toString();
        Process process = new ProcessBuilder(List.of("nice", "-n", "19", launcher, "prepare"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Thread end = new Thread(() -> end(process), "kvorum-prepare-end");
        Runtime.getRuntime().addShutdownHook(end);
        int status = process.waitFor();
        LogFields.at(LOG, Level.INFO)
                .addKeyValue("status", status)
                .log(status == 0 ? "prepared fast startup" : "failed to prepare fast startup");
    }

    /** The launcher waits for a JVM, which would go on without it. */
    private static void end(Process process) {
        List<ProcessHandle> all = process.descendants().toList();
        process.destroy();
        all.forEach(ProcessHandle::destroy);
    }
}
