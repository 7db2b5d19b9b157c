package io.kvorum.audit;

import io.kvorum.api.json.JsonLine;
import io.kvorum.host.LogFiles;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that only grows, by whole lines. Who adds one never waits: lines that the disk does not take fast enough are lost, and
 * their number stands in the file where they are missing.
 */
final class AuditLog implements AutoCloseable {
    /** Characters that may wait for the disk. */
    static final int WAITING_MAX = 8 << 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(AuditLog.class);
    private static final int LANE_CAPACITY = 16;

    private final Path path;
    private final FileChannel file;
    private final Signal writer;
    private final Metrics.Counter losses;

    private final Object queue = new Object();
    private List<String> waiting = new ArrayList<>();
    private long waitingLength;

    /** Lines that are missing behind those that wait. */
    private long lost;

    /** Whether the file may end inside a line. */
    private boolean torn;

    private AuditLog(Path path, FileChannel file, NodeRuntime runtime) {
        this.path = path;
        this.file = file;
        this.writer = runtime.lane("audit", LANE_CAPACITY).signal(this::write);
        this.losses = runtime.metrics()
                .counter(
                        "kvorum_audit_lines_lost_total",
                        "Audit log lines dropped because the disk was too slow or a write failed.");
    }

    /**
     * Opens the file, with the mode that {@link LogFiles} gives it.
     *
     * @throws ComponentException if it cannot be written
     */
    static AuditLog open(Path path, NodeRuntime runtime) {
        try {
            LogFiles.prepare(path);
            // Not a VolumeFile: the path may be a pipe, or a file that logrotate truncates.
            // Without CREATE, which Linux may refuse for another user's pipe in /tmp (fs.protected_fifos).
            return new AuditLog(path, FileChannel.open(path, StandardOpenOption.APPEND), runtime);
        } catch (IOException failure) {
            throw new ComponentException("cannot write the audit log " + path + " (--audit-log): " + failure, failure);
        }
    }

    /** Adds a line, which has its end. Any thread; never blocks for the disk. */
    void add(String line) {
        synchronized (queue) {
            if (waitingLength + line.length() > WAITING_MAX) {
                lose(1);
                return;
            }
            reportLost();
            waiting.add(line);
            waitingLength += line.length();
        }
        writer.raise();
    }

    private void lose(long lines) {
        losses.add(lines);
        lost += lines;
    }

    private void reportLost() {
        if (lost > 0) {
            waiting.add(new JsonLine().value("lost", lost).end());
            lost = 0;
        }
    }

    /** On its lane, and once more on the thread that closes. */
    private synchronized void write() {
        List<String> lines;
        synchronized (queue) {
            lines = waiting;
            waiting = new ArrayList<>();
            waitingLength = 0;
        }
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode((torn ? "\n" : "") + String.join("", lines));
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            torn = false;
        } catch (IOException failure) {
            torn = true;
            LOGGER.error(
                    "failed to write to the audit log; lines are dropped until the file is writable again: {}",
                    path,
                    failure);
            synchronized (queue) {
                lose(lines.size());
            }
        }
    }

    /** Writes what waits. Lines that come later are dropped. */
    @Override
    public void close() throws IOException {
        synchronized (queue) {
            reportLost();
        }
        write();
        file.close();
    }
}
