package io.kvorum.client;

import java.time.Duration;
import java.util.List;

/** What {@link ClientBuilder} has collected. */
record Settings(
        List<Endpoint> endpoints,
        Duration timeout,
        Duration connectTimeout,
        Duration silence,
        Duration patience,
        TlsOptions tls,
        String user,
        String password,
        String token,
        boolean balanced,
        boolean persistent,
        boolean requestIds,
        int largestAnswer) {

    Settings withPersistence() {
        return new Settings(
                endpoints,
                timeout,
                connectTimeout,
                silence,
                patience,
                tls,
                user,
                password,
                token,
                balanced,
                true,
                requestIds,
                largestAnswer);
    }
}
