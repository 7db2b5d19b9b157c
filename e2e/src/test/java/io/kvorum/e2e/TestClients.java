package io.kvorum.e2e;

import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import java.time.Duration;
import java.util.List;

/** Clients for tests whose result must not depend on how long a call takes. The default timeout is only five seconds. */
public final class TestClients {
    /** Ends a test that hangs. */
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private TestClients() {}

    /** Returns a builder for a client with {@link #TIMEOUT}. */
    public static ClientBuilder to(String endpoint) {
        return EtcdClient.to(List.of(endpoint)).timeout(TIMEOUT);
    }

    /** Returns a client whose writes are applied exactly once, even if a paused member causes an election. */
    public static EtcdClient forClusterMember(String endpoint) {
        return to(endpoint).requestIds(true).build();
    }
}
