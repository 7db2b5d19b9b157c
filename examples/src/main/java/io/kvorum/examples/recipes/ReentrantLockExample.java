package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.DistributedReentrantLock;

/** A lock that belongs to a thread. */
public final class ReentrantLockExample {
    private ReentrantLockExample() {}

    public static void run(EtcdClient client) {
        // region page
        DistributedReentrantLock lock = DistributedReentrantLock.of(client, "locks/report");
        lock.lock();
        try {
            lock.ownership().keys().put("report/state", "done");
        } finally {
            lock.unlock();
        }
        // endregion
    }
}
