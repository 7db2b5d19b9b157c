package io.kvorum.examples.embedding;

import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.server.Kvorum;
import java.nio.file.Path;
import java.util.Map;

/** One of three applications that form a cluster. The argument is its member's name. */
public final class EmbeddedClusterStart {
    private EmbeddedClusterStart() {}

    public static void main(String[] arguments) throws InterruptedException {
        String name = arguments[0];
        // region page
        var members = Map.of("a", "http://10.0.0.1:2380", "b", "http://10.0.0.2:2380", "c", "http://10.0.0.3:2380");
        Kvorum server = Kvorum.embedded()
                .cluster(name, members)
                .dataDirectory(Path.of("data"))
                .start();

        try (Ownership lock =
                DistributedLock.of(server.client(), "/locks/report").lock()) {
            lock.keys().put("/report/author", name);
        }
        // endregion
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    }
}
