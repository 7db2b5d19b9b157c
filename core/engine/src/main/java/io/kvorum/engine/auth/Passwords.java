package io.kvorum.engine.auth;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.PasswordHash;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.random.RandomGenerator;

/**
 * Hashes of passwords (R238). One takes as long as thousands of puts, so they have lanes of their own, for half of the
 * processors at most. {@link PasswordQueue} orders and bounds the calls that wait. Any thread.
 */
public final class Passwords {
    private static final int BYTES_MAX = 72;
    private static final int SALT_BYTES = 16;

    private final PasswordHash algorithm;
    private final int cost;
    private final RandomGenerator random;
    private final PasswordQueue queue;
    private final Metrics metrics;
    private final byte[] digestKey = new byte[32];

    /** Compared where there is no user of the name, which must not show by the time that the answer takes. */
    private final ByteString nobody;

    /** @param authentication says how passwords are hashed */
    public Passwords(Authentication authentication, NodeRuntime runtime) {
        this.algorithm = authentication.passwordHash();
        this.cost = authentication.passwordCost();
        this.random = runtime.secureRandom();
        this.queue = new PasswordQueue(runtime);
        this.metrics = runtime.metrics();
        random.nextBytes(digestKey);
        // Of no password: the last 31 characters are any.
        this.nobody = ByteString.copyFromUtf8(
                (cost < 10 ? "$2a$0" : "$2a$") + cost + "$......................0123456789012345678901234567890");
    }

    Metrics metrics() {
        return metrics;
    }

    /** @param reply gets the hash, or why there is none; on a lane */
    public void hash(RequestContext call, String password, Reply<String> reply) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > BYTES_MAX) {
            reply.fail(KvorumException.withText(
                    StatusCode.UNKNOWN, "bcrypt: password length exceeds 72 bytes", Retry.NEVER));
            return;
        }
        queue.add(
                new PasswordClient(call, ""),
                new Object(),
                bytes.length,
                () -> {
                    byte[] salt = new byte[SALT_BYTES];
                    random.nextBytes(salt);
                    return algorithm.hash(bytes, salt, cost);
                },
                reply);
    }

    /**
     * Compares a password.
     *
     * @param hash empty if there is nothing to compare with: it takes its time all the same, and the answer is no
     */
    public void matches(PasswordClient client, String password, ByteString hash, Reply<Boolean> reply) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        byte[] compared = (hash.isEmpty() ? nobody : hash).toByteArray();
        queue.add(
                client,
                new Comparison(client.user(), hash, digest(bytes)),
                bytes.length,
                () -> bytes.length <= BYTES_MAX && algorithm.matches(bytes, compared) && !hash.isEmpty(),
                reply);
    }

    /** Has the user's name, because sharing between names would reveal which of them do not exist. */
    private record Comparison(String user, ByteString hash, ByteString digest) {}

    /** Accepts a password that needs no hash, on a lane. */
    void accept(PasswordClient client, Reply<Boolean> reply) {
        queue.addQuick(client, true, reply);
    }

    /** Identifies a password within this process. The key makes it safe to compare in variable time. */
    ByteString digest(byte[] password) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(digestKey);
            return ByteString.copyFrom(digest.digest(password));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }
}
