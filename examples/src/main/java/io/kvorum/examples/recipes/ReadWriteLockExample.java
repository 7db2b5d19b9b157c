package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.DistributedReadWriteLock;
import io.kvorum.client.recipe.Ownership;

/** A lock that readers share. */
public final class ReadWriteLockExample {
    private ReadWriteLockExample() {}

    public static void run(EtcdClient client) throws InterruptedException {
        // region page
        DistributedReadWriteLock lock = DistributedReadWriteLock.of(client, "locks/catalog");
        try (Ownership reading = lock.readLock().lock()) {
            System.out.println("reading as " + reading.key());
        }
        // endregion
    }
}
