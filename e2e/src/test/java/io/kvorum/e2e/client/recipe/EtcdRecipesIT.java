package io.kvorum.e2e.client.recipe;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes against {@link Programs#referenceEtcd()}. CI runs this with etcd 3.7 and with 3.4. */
@SuppressWarnings("NullAway.Init") // set before the tests
final class EtcdRecipesIT extends RecipesContract {
    private RealEtcd etcd;

    @BeforeAll
    void start(@TempDir Path directory) {
        etcd = RealEtcd.start(Programs.referenceEtcd(), directory);
    }

    @AfterAll
    void stop() {
        if (etcd != null) {
            etcd.close();
        }
    }

    @Override
    String endpoint() {
        return etcd.endpoint();
    }

    @Override
    boolean deduplicatesWrites() {
        return false;
    }

    @Test
    void holdersThatArePausedPastTheirLeaseAreFenced() {
        new FencingRounds(client, name).run(40);
    }
}
