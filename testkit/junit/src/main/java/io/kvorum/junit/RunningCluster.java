package io.kvorum.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

/** A cluster in a store of JUnit, which closes it at its end, with all that was opened for it. Any thread. */
@SuppressWarnings("deprecation") // JUnit closes what is AutoCloseable since 5.13 only.
final class RunningCluster implements Store.CloseableResource, AutoCloseable {
    private final KvorumCluster cluster;
    private final Deque<Runnable> ends = new ArrayDeque<>();

    /** @param afterwards what is to be done when it was closed */
    RunningCluster(KvorumCluster cluster, Runnable afterwards) {
        this.cluster = cluster;
        ends.push(afterwards);
        ends.push(cluster::close);
    }

    KvorumCluster cluster() {
        return cluster;
    }

    synchronized void beforeItsEnd(Runnable end) {
        ends.push(end);
    }

    @Override
    public synchronized void close() {
        while (!ends.isEmpty()) {
            ends.pop().run();
        }
    }
}
