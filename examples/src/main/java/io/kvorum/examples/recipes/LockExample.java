package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;

/** A lock with a guarded write. */
public final class LockExample {
    private LockExample() {}

    public static void run(EtcdClient client) throws InterruptedException {
        // region page
        try (Ownership held = DistributedLock.of(client, "locks/report").lock()) {
            held.lost().thenRun(() -> System.err.println("lost the lock"));
            held.keys().put("report/state", "done"); // throws FencedException if the lock was lost
        }
        // endregion
    }
}
