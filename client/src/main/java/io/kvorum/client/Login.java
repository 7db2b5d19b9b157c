package io.kvorum.client;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Http2Stream;
import io.kvorum.host.FileText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The client's token, which it gets on demand by logging in or from the application. Thread-safe. */
final class Login {
    private final Settings settings;
    private final Waiter.Group changed;

    /** The attempt that is getting a token for all. The following fields belong to it. */
    private final AtomicReference<@Nullable StreamSource> owner = new AtomicReference<>();

    private final LateReads lateLogins = new LateReads();
    private @Nullable Exchange exchange;

    /** Outlives its owner, so that a supplier that hangs holds one thread only. */
    private @Nullable CompletableFuture<String> secret;

    /** Without a password the client does not log in. etcd's Go client behaves the same way. */
    private final boolean logsIn;

    /** Null if a new one is needed; empty if calls carry none. */
    private final AtomicReference<@Nullable String> token = new AtomicReference<>();

    private volatile boolean accepted;

    /** @param changed the calls that wait for a token */
    Login(Settings settings, Waiter.Group changed) {
        this.changed = changed;
        this.settings = settings;
        logsIn = !settings.user().isEmpty() && settings.password().isSet();
        if (!logsIn && !settings.token().isSupplied()) {
            token.set(bare(settings.token().get()));
        }
    }

    /** Returns the token, or an empty string for none; null while the attempt must wait. The attempt must call {@link #release} when it ends. */
    @Nullable
    String token(StreamSource attempt) {
        if (owner.get() != attempt) {
            String present = token.get();
            if (present != null || attempt.connection() == null) {
                return present; // other calls must not wait for a member without a connection
            }
            if (!owner.compareAndSet(null, attempt)) {
                attempt.waitFor(changed, attempt.deadline);
                return null;
            }
            secret = secret == null || secret.isDone() ? null : secret;
        }
        String present = token.get();
        present = present == null ? fetch(attempt) : present;
        if (present != null) {
            token.set(present);
            release(attempt);
        }
        return present;
    }

    /** Cancels this attempt's login, if it has one, and lets another attempt take over. */
    void release(StreamSource attempt) {
        if (owner.get() == attempt) {
            if (exchange != null) {
                exchange.close();
                exchange = null;
            }
            owner.set(null);
            changed.run();
        }
    }

    private @Nullable String fetch(StreamSource attempt) {
        if (secret == null) {
            secret = (logsIn ? settings.password() : settings.token()).fetch(attempt.waiter, changed);
        }
        if (!secret.isDone()) {
            attempt.waitFor(changed, attempt.deadline);
            return null;
        }
        try {
            return logsIn ? logIn(attempt, secret.join()) : bare(secret.join());
        } catch (CompletionException unavailable) {
            throw (EtcdException) Objects.requireNonNull(unavailable.getCause());
        }
    }

    /** A token often comes from a file, as in {@code $(cat token)}, with the file's line ending or byte order mark. */
    private static String bare(String given) {
        String bare = FileText.withoutByteOrderMark(given).strip();
        return bare.isEmpty() ? given : bare; // a blank token must be rejected, not treated as no token
    }

    private @Nullable String logIn(StreamSource attempt, String password) {
        if (exchange == null) {
            AuthenticateRequest request = AuthenticateRequest.newBuilder()
                    .setName(settings.user())
                    .setPassword(password)
                    .build();
            byte[] framed = Http2Stream.framed(request.toByteArray());
            exchange = new Exchange(attempt, "etcdserverpb.Auth/Authenticate", Map.of(), framed, true, lateLogins);
        }
        try {
            byte[] response = exchange.pollMessage(Integer.MAX_VALUE);
            if (response == null) {
                return null;
            }
            lateLogins.close();
            return Exchange.parsed(response, AuthenticateResponse.parser()).getToken();
        } catch (EtcdException refusal) {
            if (!Remedy.isRetryable(refusal, attempt.deadline)) {
                lateLogins.close();
            }
            if (refusal.is(ErrorCode.AUTH_NOT_ENABLED)) {
                return "";
            }
            // A login is always safe to retry, even if the call that needs it is not.
            throw new EtcdException(refusal.status(), refusal.text(), Retry.SAFE, refusal);
        }
    }

    /** Returns whether a new token may fix this error. If so, the next call fetches one. */
    boolean renewed(EtcdException refusal, String used) {
        boolean old = refusal.is(ErrorCode.INVALID_AUTH_TOKEN)
                || refusal.is(ErrorCode.AUTH_OLD_REVISION)
                || refusal.is(ErrorCode.USER_EMPTY) && used.isEmpty();
        if (!old || !canRenew()) {
            return false;
        }
        String present = token.get();
        if (used.equals(present)) {
            token.compareAndSet(present, null);
        }
        return true;
    }

    /** False if the client has a fixed token, or no credentials. */
    boolean canRenew() {
        return logsIn || settings.token().isSupplied();
    }

    /** Records that a call has succeeded. */
    void accepted() {
        if (!accepted) {
            accepted = true;
        }
    }

    /**
     * Whether this failure may end when the application supplies a new secret. A secret that has never worked is a configuration error,
     * which must be reported and not retried.
     */
    boolean awaitsRotation(EtcdException failure) {
        return accepted
                && (logsIn ? settings.password() : settings.token()).isSupplied()
                && (failure.status() == StatusCode.UNAUTHENTICATED || failure.is(ErrorCode.AUTH_FAILED));
    }

    /** A password or a token: a constant, or one that the application supplies on demand. Immutable. */
    static final class Secret {
        static final Secret NONE = of("");

        private final String constant;
        private final @Nullable Supplier<String> supplier;

        private Secret(String constant, @Nullable Supplier<String> supplier) {
            this.constant = constant;
            this.supplier = supplier;
        }

        static Secret of(String constant) {
            return new Secret(constant, null);
        }

        static Secret from(Supplier<String> supplier) {
            return new Secret("", supplier);
        }

        static Secret inFile(Path file) {
            return from(() -> {
                try {
                    return FileText.read(file, 1 << 20).strip();
                } catch (IOException unreadable) {
                    throw new UncheckedIOException(
                            "cannot read the token file " + file + " (" + unreadable + ")", unreadable);
                }
            });
        }

        boolean isSupplied() {
            return supplier != null;
        }

        boolean isSet() {
            return isSupplied() || !constant.isEmpty();
        }

        CompletableFuture<String> fetch(Executor mayBlock, Runnable whenDone) {
            if (supplier == null) {
                return CompletableFuture.completedFuture(constant);
            }
            CompletableFuture<String> value = CompletableFuture.supplyAsync(this::get, mayBlock);
            value.whenComplete((text, failure) -> whenDone.run());
            return value;
        }

        /** @throws EtcdException with {@code UNAUTHENTICATED} if the supplier fails or returns nothing */
        String get() {
            if (supplier == null) {
                return constant;
            }
            String value;
            try {
                value = supplier.get();
            } catch (Throwable failure) {
                // Also an Error: this may be the thread that renews all leases.
                throw unavailable(failure.toString(), failure);
            }
            if (value == null || value.isEmpty()) {
                throw unavailable("its supplier or file provided an empty value", null);
            }
            return value;
        }

        private static EtcdException unavailable(String reason, @Nullable Throwable cause) {
            return new EtcdException(
                    StatusCode.UNAUTHENTICATED,
                    "cannot get the client's token or password: " + reason,
                    Retry.SAFE,
                    cause);
        }
    }
}
