package io.kvorum.e2e.client;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
public class EveryCallTest {
    @Test
    void kvorumAnswers() {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            EveryCall.at(servers.inMemory().clientEndpoint());
        }
    }
}
