package io.kvorum.transport.http.v2.document;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpStatus;
import java.util.function.BiFunction;

/** Separates a denied call from a server error, because v2 clients retry a server error on every member. */
public final class FailedCalls {
    private FailedCalls() {}

    /** Whether the caller was denied access, for example by an interceptor. */
    public static boolean isDenied(KvorumException failure) {
        return failure.status() == StatusCode.PERMISSION_DENIED || failure.status() == StatusCode.UNAUTHENTICATED;
    }

    /** The response of the members and authentication APIs; {@code message} builds it from a status and a text. */
    public static HttpAnswer response(KvorumException failure, BiFunction<HttpStatus, String, HttpAnswer> message) {
        return isDenied(failure)
                ? message.apply(HttpStatus.UNAUTHORIZED, failure.text())
                : message.apply(HttpStatus.INTERNAL, "Internal Server Error");
    }
}
