package io.kvorum.server;

import io.kvorum.client.ClientBuilder;
import java.time.Duration;

/** For tests that call a real member and are not about timeouts. */
public final class TestTimeouts {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private TestTimeouts() {}

    /** Replaces the default timeouts, which a first call can exceed on a busy machine while it loads classes. */
    public static ClientBuilder extend(ClientBuilder client) {
        return client.timeout(LIMIT).connectTimeout(LIMIT);
    }
}
