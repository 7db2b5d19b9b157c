package io.kvorum.tokenlogin;

import io.jsonwebtoken.security.PublicJwk;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.tls.HandshakeFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches the issuer's public keys. They are reloaded periodically and on demand, and kept if a reload fails. Thread-safe. */
final class IssuerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    /** Any client can cause a reload with a made-up key ID, so reloads on demand are at least this far apart. */
    static final Duration DEMAND_INTERVAL = Duration.ofSeconds(10);

    private final JwksSource source;
    private final Duration refreshInterval;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final Metrics.Counter failures;

    private volatile List<PublicJwk<?>> keys = List.of();

    /** The skipped keys that were last logged, so that a reload does not log them again. */
    private volatile List<String> skipped = List.of();

    // Guarded by this
    private CompletableFuture<Void> latestLoad = CompletableFuture.completedFuture(null);
    private long nextDemandNanos;
    private boolean closed;

    IssuerKeys(JwksSource source, Duration refreshInterval, NodeRuntime runtime) {
        this.source = source;
        this.refreshInterval = refreshInterval;
        this.runtime = runtime;
        this.lane = runtime.lane("token-login-keys", 4);
        this.failures =
                runtime.metrics().counter("kvorum_token_login_jwks_failures_total", "Failed loads of the JWKS.");
        this.nextDemandNanos = runtime.clock().nanoseconds();
    }

    /**
     * Loads the keys. A URL is loaded in the background, because the issuer may itself depend on this cluster.
     *
     * @throws ComponentException if the source is a file that cannot be used
     */
    void start() {
        if (source instanceof JwksSource.File) {
            try {
                keys = parse(source.read());
            } catch (IOException failure) {
                throw new ComponentException(
                        "cannot load --token-login-jwks " + source + " (" + failure
                                + "); it must be a JSON file with the issuer's public keys",
                        failure);
            }
            runtime.schedule(lane, refreshInterval, this::refresh);
        } else {
            refresh();
        }
    }

    List<PublicJwk<?>> current() {
        return keys;
    }

    /** Reloads the keys unless the rate limit forbids it, and returns the outcome of the latest load. */
    synchronized CompletionStage<Void> reload() {
        long now = runtime.clock().nanoseconds();
        if (now - nextDemandNanos >= 0 && beginLoad()) {
            nextDemandNanos = now + DEMAND_INTERVAL.toNanos();
        }
        return latestLoad;
    }

    private synchronized void refresh() {
        if (!closed) {
            beginLoad();
            runtime.schedule(lane, refreshInterval, this::refresh);
        }
    }

    /** Returns false if a load is already running, or after {@link #close}. */
    private boolean beginLoad() {
        if (closed || !latestLoad.isDone()) {
            return false;
        }
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        latestLoad = outcome;
        runtime.schedule(lane, Duration.ZERO, () -> load(outcome));
        return true;
    }

    private void load(CompletableFuture<Void> outcome) {
        try {
            keys = parse(source.read());
            outcome.complete(null);
        } catch (IOException | RuntimeException failure) {
            failures.increment();
            if (!outcome.isCancelled()) {
                LOG.warn(
                        "cannot load --token-login-jwks {} ({}); keeping {} cached keys",
                        source,
                        HandshakeFailure.reason(failure).orElseGet(failure::toString),
                        keys.size());
            }
            outcome.completeExceptionally(failure);
        }
    }

    private List<PublicJwk<?>> parse(byte[] document) throws IOException {
        KeySet parsed = KeySet.parse(document);
        if (!parsed.skipped().equals(skipped)) {
            skipped = parsed.skipped();
            skipped.forEach(key -> LOG.info("--token-login-jwks {}: skipping {}", source, key));
        }
        if (parsed.signingKeys().isEmpty()) {
            throw new IOException("the JWKS contains no public signing key");
        }
        return parsed.signingKeys();
    }

    synchronized void close() {
        closed = true;
        latestLoad.cancel(false);
    }
}
