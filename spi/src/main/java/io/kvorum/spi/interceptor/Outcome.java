package io.kvorum.spi.interceptor;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a call ended. Immutable. */
public final class Outcome {
    private final @Nullable Object response;
    private final @Nullable KvorumException error;

    private Outcome(@Nullable Object response, @Nullable KvorumException error) {
        this.response = response;
        this.error = error;
    }

    /** A unary call succeeded. */
    public static Outcome success(Object response) {
        return new Outcome(response, null);
    }

    /** A stream completed, or a request on a stream reached its service. */
    public static Outcome success() {
        return new Outcome(null, null);
    }

    /** The call failed, was refused by an interceptor, or was cancelled. */
    public static Outcome failure(KvorumException error) {
        return new Outcome(null, error);
    }

    /** {@code OK}, or the status of the error. The v2 API reports most errors as responses, which have the status {@code OK}. */
    public StatusCode status() {
        return error == null ? StatusCode.OK : error.status();
    }

    /** Empty if the call succeeded. */
    public Optional<KvorumException> error() {
        return Optional.ofNullable(error);
    }

    /** The response of a unary call, if it has this type. The service interface declares the type, for example {@code PutAnswer}. */
    public <T> Optional<T> response(Class<T> type) {
        return Optional.ofNullable(response).filter(type::isInstance).map(type::cast);
    }
}
