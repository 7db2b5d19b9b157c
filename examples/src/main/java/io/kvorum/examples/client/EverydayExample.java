package io.kvorum.examples.client;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;

/** Reads and writes without protobuf builders. */
public final class EverydayExample {
    private EverydayExample() {}

    public static void run(EtcdClient client) {
        // region page
        Keys<String, String> keys = Keys.strings(client);
        keys.put("orders/17", "open");
        keys.compareAndSet("orders/17", "open", "paid");
        keys.transaction()
                .ifValue("orders/17", "paid")
                .put("shipments/17", "due")
                .commit();
        for (Entry<String, String> order : keys.scan("orders/", 500)) {
            System.out.println(order.key() + " is " + order.value());
        }
        keys.deletePrefix("orders/");
        // endregion
    }
}
