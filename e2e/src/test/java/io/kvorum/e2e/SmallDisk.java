package io.kvorum.e2e;

import io.kvorum.benchmarks.disk.ScratchDisk;
import io.kvorum.benchmarks.server.ProgramRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** A small file system for a test, which is skipped if the machine does not allow mounting one. */
public final class SmallDisk extends ScratchDisk {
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
}
