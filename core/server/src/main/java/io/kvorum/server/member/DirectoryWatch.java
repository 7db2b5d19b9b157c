package io.kvorum.server.member;

import io.kvorum.server.directory.DataDirectory;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;

/**
 * Halts a member whose data directory is no longer at its path. Otherwise the member would keep writing to open files
 * that the next start cannot find, and create new files among another volume's data. Also measures the data that was
 * set aside.
 */
public final class DirectoryWatch {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration MEASURE_INTERVAL = Duration.ofSeconds(10);

    private final DataDirectory directory;
    private final NodeRuntime runtime;
    private final Lane lane;

    private volatile long setAsideBytes;

    private DirectoryWatch(DataDirectory directory, NodeRuntime runtime) {
        this.directory = directory;
        this.runtime = runtime;
        this.lane = runtime.lane("directory", 16, LaneKind.BACKGROUND);
    }

    /** Runs for as long as the runtime does. */
    public static void start(DataDirectory directory, NodeRuntime runtime) {
        DirectoryWatch watch = new DirectoryWatch(directory, runtime);
        runtime.metrics()
                .gauge(
                        "kvorum_member_damaged_data_bytes",
                        "Size of the old data that replacements have moved to damaged-* directories.",
                        () -> (double) watch.setAsideBytes);
        runtime.schedule(watch.lane, Duration.ZERO, watch::check);
        runtime.schedule(watch.lane, Duration.ZERO, watch::measure);
    }

    public static String reason(DataDirectory directory) {
        return directory
                .lostLock()
                .orElse("the data directory " + directory.root()
                        + " or its --wal-dir was replaced while the member was running:"
                        + " a volume was mounted or unmounted there, or the directory was moved or deleted");
    }

    private void check() {
        if (directory.isReplaced()) {
            runtime.halt(reason(directory), null);
        } else {
            runtime.scheduleTick(lane, CHECK_INTERVAL, this::check);
        }
    }

    private void measure() {
        setAsideBytes = directory.setAsideBytes();
        runtime.scheduleTick(lane, MEASURE_INTERVAL, this::measure);
    }
}
