package io.kvorum.e2e;

import io.kvorum.benchmarks.disk.ScratchDisk;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** A small file system for a test, which is skipped if the machine does not allow mounting one. */
public final class SmallDisk extends ScratchDisk {
    private static final int FREEZES_MAX = 4;

    private SmallDisk(Path root, String type, int mebibytes) throws IOException {
        super(root, type, mebibytes);
    }

    /** Creates the directory and mounts a tmpfs there. */
    public static SmallDisk mount(Path at, int mebibytes) {
        return mount(at, mebibytes, "tmpfs");
    }

    /** Mounts another type, such as btrfs, from an image file beside the directory. */
    public static SmallDisk mount(Path at, int mebibytes, String type) {
        try {
            return new SmallDisk(at, type, mebibytes);
        } catch (IOException refused) {
            return Assumptions.abort("may not mount a small file system here: " + refused.getMessage());
        }
    }

    /** Makes all writes hang, or lets them continue. Not for tmpfs. */
    public void setFrozen(boolean frozen) throws IOException {
        ProgramRun.outputOf(List.of("fsfreeze", frozen ? "--freeze" : "--unfreeze", root().toString()));
    }

    /**
     * Freezes the file system between two of a member's mapped writes. A freeze in the middle of one pauses the whole JVM, as
     * {@code docs/data.md} explains, so it is undone and repeated. Fails if that happens every time.
     */
    public void freezeBetweenWrites(long processId) throws IOException {
        for (int attempt = 0; attempt < FREEZES_MAX; attempt++) {
            setFrozen(true);
            if (!Await.holdsWithin(Duration.ofMillis(300), () -> waitsInPageFault(processId))) {
                return;
            }
            setFrozen(false);
        }
        throw new AssertionError("each of " + FREEZES_MAX + " freezes blocked a write to mapped memory");
    }

    /** Linux names the function in which a thread waits, and shows -1 as its system call if it is in none. */
    private static boolean waitsInPageFault(long processId) {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + processId + "/task"))) {
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("wchan")).contains("percpu_rwsem")
                        && Files.readString(thread.resolve("syscall")).startsWith("-1 ")) {
                    return true;
                }
            }
        } catch (IOException threadExited) {
            // The caller polls.
        }
        return false;
    }
}
