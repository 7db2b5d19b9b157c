package io.kvorum.ctl.lease;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** A process and its descendants. Thread-safe. */
final class ProcessTree {
    private static final long POLL_NANOS = 20_000_000;

    /** Parents come first, so that a shell cannot react to the death of its child by starting the next command. */
    private final Set<ProcessHandle> processes = new LinkedHashSet<>();

    private final Duration grace;

    private final String marker;

    /**
     * @param grace the time between SIGTERM and SIGKILL
     * @param marker a {@code NAME=value} in the environment of these processes only. On Linux, it finds those whose parent has exited
     */
    ProcessTree(Duration grace, String marker) {
        this.grace = grace;
        this.marker = marker;
    }

    synchronized void add(ProcessHandle root) {
        processes.add(root);
    }

    /**
     * Returns when all processes have exited or were killed, also if another thread has begun to terminate them.
     *
     * @return whether there were any
     */
    synchronized boolean terminate() {
        long deadline = System.nanoTime() + grace.toNanos();
        boolean found = !processes.isEmpty();
        refresh();
        processes.forEach(ProcessHandle::destroy);
        for (ProcessHandle orphan : marked(processes)) {
            processes.add(orphan);
            orphan.destroy();
            found = true;
        }
        while (!processes.isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NANOS);
            refresh();
        }
        processes.forEach(ProcessHandle::destroyForcibly);
        marked(processes).forEach(ProcessHandle::destroyForcibly);
        processes.clear();
        return found;
    }

    private List<ProcessHandle> marked(Set<ProcessHandle> except) {
        return ProcessHandle.allProcesses()
                .filter(process -> !except.contains(process) && isMarked(process))
                .toList();
    }

    private boolean isMarked(ProcessHandle process) {
        try {
            byte[] environment = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "environ"));
            return ('\0' + new String(environment, StandardCharsets.UTF_8)).contains('\0' + marker + '\0');
        } catch (IOException unreadable) {
            return false; // It has exited or belongs to another user, or this is not Linux.
        }
    }

    /** Descendants are remembered, because they cannot be found once their parent has exited. */
    private void refresh() {
        processes.removeIf(process -> !process.isAlive());
        for (ProcessHandle process : List.copyOf(processes)) {
            // Each search reads the whole process table, so it starts only from the roots.
            if (process.parent().filter(processes::contains).isEmpty()) {
                process.descendants().forEach(processes::add);
            }
        }
    }
}
