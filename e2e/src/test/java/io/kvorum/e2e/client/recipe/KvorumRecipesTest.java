package io.kvorum.e2e.client.recipe;

import io.kvorum.server.Kvorum;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** The recipes against an embedded member. */
@Tag("slow")
final class KvorumRecipesTest extends RecipesContract {
    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();

    @Override
    String endpoint() {
        return server.clientEndpoint();
    }

    @Override
    boolean deduplicatesWrites() {
        return true;
    }

    @AfterAll
    void stop() {
        server.close();
    }
}
