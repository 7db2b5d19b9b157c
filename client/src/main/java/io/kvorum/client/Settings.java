package io.kvorum.client;

import io.kvorum.client.Login.Secret;
import io.kvorum.client.background.RenewalClock;
import io.kvorum.client.http2.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The options that {@link ClientBuilder} has collected.
 *
 * @param slowThreshold calls prefer other members to one that takes longer than this to connect or to respond to a probe
 */
record Settings(
        List<Endpoint> endpoints,
        Duration timeout,
        Duration connectTimeout,
        Duration pingInterval,
        Duration pingTimeout,
        TlsOptions tls,
        Map<String, String> proxyVariables,
        String user,
        Secret password,
        Secret token,
        boolean balanced,
        boolean persistent,
        boolean requestIds,
        int largestAnswer,
        int asyncBuffer,
        Duration slowThreshold,
        RenewalClock renewalClock,
        Hooks hooks,
        Consumer<String> warnings) {

    /** The timeout of a connection attempt. Even if none is configured, one silent server must not block all later attempts. */
    Duration attemptTimeout() {
        return connectTimeout.isZero() ? Duration.ofMinutes(2) : connectTimeout;
    }
}
