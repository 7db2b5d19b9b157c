package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.DistributedSemaphore;
import io.kvorum.client.recipe.Ownership;

/** At most three exports at a time. */
public final class SemaphoreExample {
    private SemaphoreExample() {}

    public static void run(EtcdClient client) throws InterruptedException {
        // region page
        try (Ownership permit =
                DistributedSemaphore.of(client, "limits/export", 3).acquire()) {
            System.out.println("exporting as " + permit.key());
        }
        // endregion
    }
}
