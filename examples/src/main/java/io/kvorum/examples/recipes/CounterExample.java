package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.DistributedCounter;

/** Unique order numbers. */
public final class CounterExample {
    private CounterExample() {}

    public static void run(EtcdClient client) {
        // region page
        long number = DistributedCounter.of(client, "counters/orders").incrementAndGet();
        System.out.println("order " + number);
        // endregion
    }
}
