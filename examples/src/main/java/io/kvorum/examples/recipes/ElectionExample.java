package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.LeaderElection;
import java.util.concurrent.CountDownLatch;

/** A candidate that runs a scheduler while it leads. */
public final class ElectionExample {
    private ElectionExample() {}

    public static void run(EtcdClient client, Runnable start, Runnable stop, CountDownLatch shutdown)
            throws InterruptedException {
        // region page
        LeaderElection election = LeaderElection.of(client, "elections/scheduler");
        try (Candidacy candidacy = election.join("host-1", leadership -> start.run(), stop)) {
            shutdown.await();
        }
        // endregion
    }
}
