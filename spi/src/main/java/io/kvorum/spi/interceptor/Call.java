package io.kvorum.spi.interceptor;

import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A client call, or one request on a bidirectional stream, as one interceptor sees it. It has not been validated or authorised yet.
 * All methods may be called from any thread, and none blocks. The server implements this interface.
 */
public interface Call {
    /** What is being intercepted. */
    enum Kind {
        /** A call with one request and one response. */
        UNARY,
        /** The start of a call with a stream of responses. It has no request if the stream is bidirectional. */
        STREAM,
        /** A request on a bidirectional stream. The next request on that stream waits until this one is passed on or refused. */
        STREAM_REQUEST
    }

    /**
     * The service and the method, as gRPC names them, for example {@code etcdserverpb.KV/Put}. The v2 API has {@code v2.Keys/Read},
     * {@code v2.Keys/Write}, {@code v2.Keys/Wait}, {@code v2.Auth/Change}, and the permission checks {@code v2.Auth/MayManage} and
     * {@code v2.Auth/MayUse}.
     */
    String method();

    Kind kind();

    /** The client's address, certificates and metadata, and the call's deadline and cancellation. */
    RequestContext context();

    /**
     * The caller's user name. Empty if authentication is disabled, or if this member does not recognise the caller's credentials.
     *
     * <p>If {@link RequestContext#userV2()} is present, this is the name that the client claims: the v2 API checks the password later.
     */
    String user();

    /**
     * The request, if there is one and it has this type: a protobuf message such as {@code PutRequest}, or a record of
     * {@code KeysV2} or {@code AuthV2}. It may contain values and passwords.
     */
    <T> Optional<T> request(Class<T> type);

    /**
     * The keys that the request names, in any API version, with one element per operation, or two for a v2 directory. A transaction has its comparisons and both
     * branches, including nested transactions. Keys that are affected only through a lease are not included. Computed on each call.
     */
    default List<KeyAccess> keys() {
        return RequestKeys.of(this);
    }

    /**
     * Whether the call is known to modify nothing. Watches and lease keep-alives are read-only. Logins and unknown methods are not.
     * As in etcd, a transaction is read-only if its branches contain only range requests.
     */
    default boolean isReadOnly() {
        return ReadOnlyCalls.includes(this);
    }

    /**
     * Passes the call to the next interceptor, or to the service. No effect if the call was already passed on or refused, or was cancelled
     * while it waited.
     */
    void proceed();

    /**
     * Fails the call without passing it on. No effect if the call was already passed on or refused. Refusing a request that creates a
     * watcher cancels only that watcher; refusing any other {@link Kind#STREAM_REQUEST} fails the stream.
     *
     * @param error for example {@code ErrorCode.PERMISSION_DENIED.exception()}
     */
    void refuse(KvorumException error);

    /**
     * Adds a listener that runs once when the call ends, before the client receives the result, or immediately if the call has ended.
     * Listeners run in the reverse order of their registration. A {@link Kind#STREAM_REQUEST} ends when its service receives it.
     *
     * @param listener runs on any thread, possibly the one that applies the log, so it must neither block (INT-2) nor throw (INT-4)
     */
    void onEnd(Consumer<Outcome> listener);
}
