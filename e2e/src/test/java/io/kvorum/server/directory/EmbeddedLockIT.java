package io.kvorum.server.directory;

import static io.kvorum.server.directory.LockContender.LOCKED;
import static io.kvorum.server.directory.LockContender.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.error.EtcdException;
import io.kvorum.server.Kvorum;
import io.kvorum.server.directory.LockContender.Kind;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeLockedException;
import io.kvorum.testing.Await;
import java.io.Closeable;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** POSIX releases a process's lock when the process closes any descriptor of the file, as an application does that copies its data. */
@DisabledOnOs(OS.WINDOWS)
final class EmbeddedLockIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String DATA_LOCK = "data/member/kvorum.lock";
    private static final String LOG_LOCK = "log/LOCK";

    @TempDir
    Path root;

    private LockContender other;

    @BeforeEach
    void startContender() throws IOException {
        other = new LockContender();
    }

    @AfterEach
    void killContender() {
        other.close();
    }

    private static Kvorum start(Path folder) {
        return Kvorum.embedded()
                .dataDirectory(folder.resolve("data"))
                .setting("wal-dir", folder.resolve("log").toString())
                .clientOptions(client -> client.timeout(TIMEOUT))
                .port(0)
                .start();
    }

    private static void dropLock(Path file) throws IOException {
        Files.newInputStream(file).close();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void membersAndToolsAreRefusedWhileTheApplicationCopiesTheFolder() throws IOException {
        try (Kvorum member = start(root)) {
            member.client().put("before", "1");
            for (int i = 0; i < 20; i++) {
                dropLock(root.resolve(DATA_LOCK));
                assertThat(other.attempt(Kind.MEMBER, root.resolve(DATA_LOCK))).isEqualTo(REFUSED);
                assertThat(other.attempt(Kind.READING_TOOL, root.resolve("data")))
                        .isEqualTo(REFUSED);
                dropLock(root.resolve(LOG_LOCK));
                assertThat(other.attempt(Kind.MEMBER, root.resolve(LOG_LOCK))).isEqualTo(REFUSED);
            }
            assertThat(member.client().put("after", "2")).isEqualTo(3);
        }
        // The lock files still name this process, which is alive.
        assertThat(other.attempt(Kind.READING_TOOL, root.resolve("data"))).isEqualTo(LOCKED);
        assertThat(other.attempt(Kind.MEMBER, root.resolve(LOG_LOCK))).isEqualTo(LOCKED);
    }

    @Test
    void aScriptCanUseTheLockFileAsAPidFile() throws Exception {
        Path file = root.resolve("lock");
        try (Closeable unused = Volume.local().lock(file, false)) {
            Process script = new ProcessBuilder("sh", "-c", "printf '<%s>' \"$(cat \"$0\")\"", file.toString()).start();

            assertThat(script.getInputStream())
                    .hasContent("<" + ProcessHandle.current().pid() + ">");
        }
    }

    @Test
    void aCopyOfAHeldLockFileLocksNothing() throws IOException {
        try (Closeable unused = Volume.local().lock(root.resolve("lock"), false)) {
            Path copy = Files.copy(root.resolve("lock"), root.resolve("copy"));
            assertThat(other.attempt(Kind.MEMBER, copy)).isEqualTo(LOCKED);
        }
    }

    @Test
    void aKilledHolderOrAReusedProcessIdIsNoObstacle() throws IOException {
        Path file = root.resolve("lock");
        for (long reused : new long[] {other.pid(), ProcessHandle.current().pid()}) {
            Files.writeString(file, reused + "\n");
            Volume.local().lock(file, false).close();
        }
        assertThat(other.attempt(Kind.MEMBER, file)).isEqualTo(LOCKED);
        other.close();
        Volume.local().lock(file, false).close();
    }

    /** Processes and threads draw their IDs from one sequence, which starts again in each container. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessIdThatIsNowAThreadOfThisProcessIsNoObstacle() throws IOException {
        Path thread = Path.of("/proc/thread-self").toRealPath().getFileName();
        Path file = Files.writeString(root.resolve("lock"), thread + "\n");

        Volume.local().lock(file, true).close();
        Volume.local().lock(file, false).close();
    }

    @Test
    void theLastReleaseAndThisOneExcludeEachOther() throws IOException {
        Path file = root.resolve("lock");
        try (Closeable unused = Volume.local().lock(file, false)) {
            assertThat(other.attempt(Kind.BLIND_MEMBER, file)).isEqualTo(REFUSED);
            assertThat(other.attempt(Kind.BLIND_READER, file)).isEqualTo(REFUSED);
        }
        assertThat(other.attempt(Kind.BLIND_MEMBER, file)).isEqualTo(LOCKED);
        assertThatThrownBy(() -> Volume.local().lock(file, true))
                .as("the holder has this process's ID, but is not this process")
                .isInstanceOfSatisfying(
                        VolumeLockedException.class,
                        locked -> assertThat(locked.processId()).isZero());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDroppedLockIsTakenAgain() throws IOException {
        Path file = root.resolve("lock");
        try (Closeable unused = Volume.local().lock(file, false)) {
            String inode = ":" + Files.getAttribute(file, "unix:ino") + " ";
            for (int i = 0; i < 2; i++) {
                dropLock(file);
                // A probe that took the lock could make the holder give up.
                await(() -> Files.readString(Path.of("/proc/locks")).contains(inode + (1 << 30) + " "));
                assertThat(other.attempt(Kind.BLIND_MEMBER, file)).isEqualTo(REFUSED);
            }
        }
    }

    @Test
    void anotherClassLoaderIsRefusedEvenAfterTheSystemPropertiesWereReplaced() throws Exception {
        Path file = root.resolve("lock");
        Properties before = (Properties) System.getProperties().clone();
        URL[] spi = {Volume.class.getProtectionDomain().getCodeSource().getLocation()};
        try (Closeable unused = Volume.local().lock(file, false);
                URLClassLoader loader = new URLClassLoader(spi, ClassLoader.getPlatformClassLoader())) {
            Class<?> type = loader.loadClass(Volume.class.getName());
            Object volume = type.getMethod("local").invoke(null);
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> type.getMethod("lock", Path.class, boolean.class)
                                .invoke(volume, file, false))
                        .hasRootCauseMessage(file + " is already locked");
                System.getProperties().keySet().retainAll(before.keySet());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA_LOCK, LOG_LOCK})
    void aMemberThatLostTheRaceForItsLockAcknowledgesNothingMore(String lock) throws Exception {
        try (Kvorum member = start(root)) {
            member.client().put("acknowledged", "1");
            takeOver(Kind.BLIND_MEMBER, root.resolve(lock));

            assertThatThrownBy(() -> member.client().put("late", "2")).isInstanceOf(EtcdException.class);
            assertThatThrownBy(() -> member.stopped().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .hasMessageContaining("another process has locked " + root.resolve(lock));
        }
        other.close();
        try (Kvorum member = start(root)) {
            assertThat(member.client().get("acknowledged")).contains("1");
        }
    }

    @Test
    void openFilesRefuseChangesOnceTheLockIsLost() throws IOException {
        Path data = root.resolve("data");
        try (DataDirectory directory =
                        DataDirectory.open(Volume.local(), InstantSource.system(), data, Optional.empty(), false);
                VolumeFile file = directory.volume().open(data.resolve("member/file"), Volume.Mode.CREATE)) {
            dropLock(root.resolve(DATA_LOCK));
            file.write(ByteBuffer.allocate(1), 0);
            takeOver(Kind.BLIND_MEMBER, root.resolve(DATA_LOCK));

            assertThatIOException().isThrownBy(() -> file.write(ByteBuffer.allocate(2), 0));
            assertThatIOException().isThrownBy(() -> file.truncate(0));
            assertThatIOException().isThrownBy(() -> directory.volume().delete(data.resolve("member/file")));
            assertThat(data.resolve("member/file")).hasSize(1);
        }
    }

    @Test
    void anIdleMemberStopsIfAReaderGotItsLock() throws Exception {
        try (Kvorum member = start(root)) {
            takeOver(Kind.BLIND_READER, root.resolve(DATA_LOCK));
            assertThatThrownBy(() -> member.stopped().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .hasMessageContaining("another process has locked");
        }
    }

    private void takeOver(Kind kind, Path file) {
        await(() -> {
            dropLock(file);
            return other.attempt(kind, file).equals(LOCKED);
        });
    }

    private static void await(Callable<Boolean> condition) {
        Await.until(TIMEOUT, () -> "the lock", () -> {
            try {
                return condition.call();
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
        });
    }
}
