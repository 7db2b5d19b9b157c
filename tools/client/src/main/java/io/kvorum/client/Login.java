package io.kvorum.client;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Connection;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The token of the client's user, which is asked for when it is needed. Any thread. */
final class Login {
    private final Settings settings;
    private final ReentrantLock asking = new ReentrantLock();

    /** Null if it is not known; empty if nobody has to say who it is. */
    private volatile @Nullable String token;

    Login(Settings settings) {
        this.settings = settings;
        // Without a password nobody logs in, as in etcd's own client.
        token = settings.user().isEmpty() || settings.password().isEmpty() ? settings.token() : null;
    }

    /** Empty for none. May ask the member. */
    String token(Http2Connection member, Deadline deadline) {
        String present = token;
        if (present != null) {
            return present;
        }
        deadline.lock(asking);
        try {
            if (token == null) {
                token = ask(member, deadline);
            }
            return token;
        } finally {
            asking.unlock();
        }
    }

    private String ask(Http2Connection member, Deadline deadline) {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(settings.user())
                .setPassword(settings.password())
                .build();
        try {
            return Exchange.ask(
                            member,
                            "etcdserverpb.Auth/Authenticate",
                            request.toByteArray(),
                            Map.of(),
                            deadline,
                            AuthenticateResponse.parser())
                    .getToken();
        } catch (EtcdException refusal) {
            if (refusal.is(ErrorCode.AUTH_NOT_ENABLED)) {
                return "";
            }
            // A login may always be repeated, whatever the call would do that comes behind it.
            throw new EtcdException(refusal.status(), refusal.text(), Retry.SAFE, refusal);
        }
    }

    /** Whether another token may help against this error; the next call asks for one then. */
    boolean renewed(EtcdException refusal, String used) {
        boolean old = refusal.is(ErrorCode.INVALID_AUTH_TOKEN)
                || refusal.is(ErrorCode.AUTH_OLD_REVISION)
                || refusal.is(ErrorCode.USER_EMPTY) && used.isEmpty();
        if (!old || settings.user().isEmpty() || settings.password().isEmpty()) {
            return false;
        }
        asking.lock();
        try {
            if (used.equals(token)) {
                token = null;
            }
            return true;
        } finally {
            asking.unlock();
        }
    }
}
