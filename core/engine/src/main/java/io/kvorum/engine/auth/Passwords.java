package io.kvorum.engine.auth;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.PasswordHash;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * Hashes of passwords (R238). One takes as long as thousands of puts, so they have lanes of their own, for half of the
 * processors at most. Any thread.
 *
 * <p>Bound: {@value #WAITING_MAX} passwords wait per lane; more are refused.
 */
public final class Passwords {
    private static final int WAITING_MAX = 64;
    private static final int BYTES_MAX = 72;
    private static final int SALT_BYTES = 16;

    private final PasswordHash algorithm;
    private final int cost;
    private final RandomGenerator random;
    private final List<Lane> lanes = new ArrayList<>();
    private final AtomicInteger next = new AtomicInteger();

    /** Compared where there is no user of the name, which must not show by the time that the answer takes. */
    private final ByteString nobody;

    /** @param authentication says how passwords are hashed */
    public Passwords(Authentication authentication, NodeRuntime runtime) {
        this.algorithm = authentication.passwordHash();
        this.cost = authentication.passwordCost();
        this.random = runtime.secureRandom();
        for (int i = 0; i < Math.max(1, runtime.parallelism() / 2); i++) {
            lanes.add(runtime.lane("password-" + i, WAITING_MAX));
        }
        // Of no password: the last 31 characters are any.
        this.nobody = ByteString.copyFromUtf8(
                (cost < 10 ? "$2a$0" : "$2a$") + cost + "$......................0123456789012345678901234567890");
    }

    /** @param reply gets the hash, or why there is none; on a lane */
    public void hash(String password, Reply<String> reply) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > BYTES_MAX) {
            reply.fail(KvorumException.withText(
                    StatusCode.UNKNOWN, "bcrypt: password length exceeds 72 bytes", Retry.NEVER));
            return;
        }
        run(
                () -> {
                    byte[] salt = new byte[SALT_BYTES];
                    random.nextBytes(salt);
                    reply.complete(algorithm.hash(bytes, salt, cost));
                },
                reply);
    }

    /**
     * Compares a password.
     *
     * @param hash empty if there is nothing to compare with: it takes its time all the same, and the answer is no
     */
    public void matches(String password, ByteString hash, Reply<Boolean> reply) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        byte[] compared = (hash.isEmpty() ? nobody : hash).toByteArray();
        run(
                () -> reply.complete(
                        bytes.length <= BYTES_MAX && algorithm.matches(bytes, compared) && !hash.isEmpty()),
                reply);
    }

    /** Runs a task on a lane, or refuses it when too many wait. */
    void run(Runnable task, Reply<?> reply) {
        Lane lane = lanes.get(Math.floorMod(next.getAndIncrement(), lanes.size()));
        if (!lane.offer(task)) {
            reply.fail(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
        }
    }
}
