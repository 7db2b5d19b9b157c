package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;

/** An instance that registers itself and lists its peers. */
public final class RegistryExample {
    private RegistryExample() {}

    public static void run(EtcdClient client) throws InterruptedException {
        // region page
        ServiceRegistry orders = ServiceRegistry.of(client, "services/orders");
        try (Subscription self = orders.register("host-1", "10.0.0.1:8080");
                ServiceRegistry.Instances instances = orders.watch()) {
            System.out.println(instances.current());
        }
        // endregion
    }
}
