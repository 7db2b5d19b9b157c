package io.kvorum.testing;

import io.kvorum.spi.runtime.NodeRuntime;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Keeps a member in this JVM from doing anything, as SIGSTOP does with a process: its lanes stand still, so that it answers neither
 * clients nor members, and its connections stay open.
 */
final class Standstill {
    /** Where a member works for others. Some share a thread: there the first one holds the rest. */
    private static final List<String> LANES = List.of("raft", "apply", "wal", "lease", "watch", "peers");

    private static final int CAPACITY = 1_024;

    private final CountDownLatch over = new CountDownLatch(1);

    static Standstill of(NodeRuntime runtime) {
        Standstill standstill = new Standstill();
        LANES.forEach(name -> runtime.lane(name, CAPACITY).offer(standstill::await));
        return standstill;
    }

    private void await() {
        try {
            over.await();
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    void end() {
        over.countDown();
    }
}
