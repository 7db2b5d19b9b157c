package io.kvorum.engine.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.random.RandomGenerator;

/**
 * Compares passwords. To compare one takes tens of milliseconds on purpose, and many clients bring theirs again and again: the v2 API
 * has no tokens, and programs that live for a moment log in each time. So a password that was right is known again, by a digest whose
 * key dies with the process. Any thread.
 *
 * <p>Bound: {@value #KNOWN_MAX} are known; those that were not seen for long are compared again.
 */
public final class KnownPasswords {
    private static final int KNOWN_MAX = 10_000;
    private static final int KEY_BYTES = 32;

    private final Passwords passwords;
    private final byte[] key = new byte[KEY_BYTES];
    private final Cache<Known, Boolean> known =
            Caffeine.newBuilder().maximumSize(KNOWN_MAX).executor(Runnable::run).build();

    /** A password that belongs to a hash. */
    private record Known(String hash, ByteString digest) {}

    /** @param random safe for any thread, and nobody foresees it */
    public KnownPasswords(Passwords passwords, RandomGenerator random) {
        this.passwords = passwords;
        random.nextBytes(key);
    }

    /** @param reply gets whether the password belongs to the hash, on this thread or a lane */
    public void matches(String password, String hash, Reply<Boolean> reply) {
        Known wanted = new Known(hash, digest(password));
        if (known.getIfPresent(wanted) != null) {
            reply.complete(true);
        } else {
            compare(password, wanted, reply);
        }
    }

    /** The same for a caller who has more to do than its thread has time for: the reply is called on a lane of passwords. */
    void matchesOnLane(String password, String hash, Reply<Boolean> reply) {
        Known wanted = new Known(hash, digest(password));
        if (known.getIfPresent(wanted) != null) {
            passwords.run(() -> reply.complete(true), reply);
        } else {
            compare(password, wanted, reply);
        }
    }

    private void compare(String password, Known wanted, Reply<Boolean> reply) {
        passwords.matches(password, ByteString.copyFromUtf8(wanted.hash()), reply.from(right -> {
            if (right) {
                known.put(wanted, true);
            }
            return right;
        }));
    }

    private ByteString digest(String password) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(key);
            return ByteString.copyFrom(digest.digest(password.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }
}
