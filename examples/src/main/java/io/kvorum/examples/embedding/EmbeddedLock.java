package io.kvorum.examples.embedding;

import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.server.Kvorum;

/** The README's example: a fenced write on an embedded member. */
public final class EmbeddedLock {
    private EmbeddedLock() {}

    public static void main(String[] arguments) throws InterruptedException {
        // region page
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            DistributedLock lock = DistributedLock.of(server.client(), "locks/report");
            try (Ownership held = lock.lock()) {
                held.keys().put("report/state", "done"); // throws FencedException if the lock was lost
                System.out.println("wrote the report with fencing token " + held.fencingToken());
            }
        }
        // endregion
    }
}
