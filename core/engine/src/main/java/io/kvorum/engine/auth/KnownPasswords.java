package io.kvorum.engine.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.state.cache.CacheMeters;
import java.nio.charset.StandardCharsets;

/**
 * Compares passwords. To compare one takes tens of milliseconds on purpose, and many clients bring theirs again and again: the v2 API
 * has no tokens, and programs that live for a moment log in each time. So a password that was right is known again, by a digest whose
 * key dies with the process. Any thread.
 *
 * <p>Bound: {@value #KNOWN_MAX} are known; those that were not seen for long are compared again.
 */
public final class KnownPasswords {
    private static final int KNOWN_MAX = 10_000;

    private final Passwords passwords;
    private final CacheMeters meters;
    private final Cache<Known, Boolean> known =
            Caffeine.newBuilder().maximumSize(KNOWN_MAX).executor(Runnable::run).build();

    /** A password that belongs to a hash. */
    private record Known(String hash, ByteString digest) {}

    public KnownPasswords(Passwords passwords) {
        this.passwords = passwords;
        this.meters = CacheMeters.ofEntries(passwords.metrics(), "password", KNOWN_MAX);
    }

    /** @param reply gets whether the password belongs to the hash, on this thread or a lane */
    public void matches(PasswordClient client, String password, String hash, Reply<Boolean> reply) {
        Known wanted = new Known(hash, digest(password));
        if (meters.count(known.getIfPresent(wanted) != null)) {
            reply.complete(true);
        } else {
            compare(client, password, wanted, reply);
        }
    }

    /** The same for a caller who has more to do than its thread has time for: the reply is called on a lane of passwords. */
    void matchesOnLane(PasswordClient client, String password, String hash, Reply<Boolean> reply) {
        Known wanted = new Known(hash, digest(password));
        if (meters.count(known.getIfPresent(wanted) != null)) {
            passwords.accept(client, reply);
        } else {
            compare(client, password, wanted, reply);
        }
    }

    private void compare(PasswordClient client, String password, Known wanted, Reply<Boolean> reply) {
        passwords.matches(client, password, ByteString.copyFromUtf8(wanted.hash()), reply.from(right -> {
            if (right) {
                known.put(wanted, true);
            }
            return right;
        }));
    }

    private ByteString digest(String password) {
        return passwords.digest(password.getBytes(StandardCharsets.UTF_8));
    }
}
