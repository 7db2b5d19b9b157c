package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Claim;
import io.kvorum.client.recipe.DistributedQueue;

/** Passes a job from a producer to a consumer. */
public final class WorkQueueExample {
    private WorkQueueExample() {}

    public static void run(EtcdClient client) throws InterruptedException {
        // region page
        DistributedQueue<String> jobs = DistributedQueue.of(Keys.strings(client), "jobs/resize");
        jobs.add("photo-17");
        try (Claim<String> job = jobs.claim()) {
            String photo = job.item().value();
            System.out.println("resizing " + photo);
            job.complete(update -> update.put("thumbnails/" + photo, "ready"));
        }
        // endregion
    }
}
