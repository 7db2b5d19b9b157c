package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.runtime.MemberLoad;
import io.kvorum.tck.Await;
import org.junit.jupiter.api.Test;

/** The load is read from metrics by name, and a renamed metric would read as zero. */
final class MemberLoadTest {
    @Test
    void readsAndWritesCountAsRequestsAndKeysAsState() {
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
            MemberLoad empty = server.node().load();
            for (int i = 0; i < 50; i++) {
                server.client().put("key/" + i, "value");
            }
            MemberLoad written = server.node().load();
            for (int i = 0; i < 50; i++) {
                server.client().get("key/" + i);
            }

            assertThat(written.requests() - empty.requests()).isGreaterThanOrEqualTo(49);
            assertThat(server.node().load().requests() - written.requests()).isGreaterThanOrEqualTo(50);
            Await.until(() -> server.node().load().stateBytes() > empty.stateBytes(), 60, "a larger state");
        }
    }
}
