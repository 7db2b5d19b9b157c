package io.kvorum.examples.recipes;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.WatchedCache;

/** A cache of configuration keys. */
public final class CacheExample {
    private CacheExample() {}

    public static void run(EtcdClient client) {
        // region page
        var config = WatchedCache.of(Keys.strings(client), "config/").onChange(System.out::println);
        try (WatchedCache<String, String> cache = config.start()) {
            System.out.println(cache.get("config/colour").orElse("none") + ", stale: " + cache.isStale());
        }
        // endregion
    }
}
