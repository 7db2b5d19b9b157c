package io.kvorum.engine.corruption;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.HashResponse;
import io.kvorum.engine.apply.EntryHashes;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.command.CallAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Collects each member's hash of its state other than the key history, all taken after the same entry. Members that cannot provide one,
 * such as those of an earlier release, are omitted. Confined to one lane.
 */
final class StateComparison {
    /** The timeout of each attempt. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /**
     * For each attempt, how far the requested entry is ahead of the last applied one. In a busy cluster, a request for the current entry
     * arrives too late; in an idle one, a later entry never comes.
     */
    private static final int[] AHEAD = {0, 0, 0, 32, 512, 8192};

    private final NodeRuntime runtime;
    private final Lane lane;
    private final MemberId self;
    private final Duration timeout;
    private final PeerChannel channel;
    private final EntryHashes hashes;
    private final LongSupplier applied;

    StateComparison(
            NodeRuntime runtime,
            Lane lane,
            EngineConfig config,
            PeerChannel channel,
            EntryHashes hashes,
            LongSupplier applied) {
        this.runtime = runtime;
        this.lane = lane;
        this.self = config.member().id();
        this.timeout = config.timing().peerTimeout(TIMEOUT);
        this.channel = channel;
        this.hashes = hashes;
        this.applied = applied;
    }

    /** @param then receives the hashes to compare, including this member's; empty if no attempt succeeded */
    void gather(List<MemberId> others, Consumer<Map<MemberId, Integer>> then) {
        new Attempt(0, others, then).begin();
    }

    private final class Attempt {
        private final int number;
        private final List<MemberId> others;
        private final Consumer<Map<MemberId, Integer>> then;
        private final Map<MemberId, Integer> found = new TreeMap<>();
        private int awaited;
        private boolean tooLate;

        Attempt(int number, List<MemberId> others, Consumer<Map<MemberId, Integer>> then) {
            this.number = number;
            this.others = others;
            this.then = then;
        }

        void begin() {
            long index = applied.getAsLong() + AHEAD[number];
            awaited = 1 + others.size();
            CompletableFuture<Integer> own = hashes.after(index).toCompletableFuture();
            runtime.schedule(lane, timeout, () -> own.completeExceptionally(new TimeoutException()));
            own.whenComplete((hash, failure) -> runtime.schedule(lane, Duration.ZERO, () -> recordHash(self, hash)));
            others.forEach(member -> channel.call(
                            new PeerTarget.Known(member), HashAnswers.questionAfter(index), timeout)
                    .whenComplete((answer, failure) -> runtime.schedule(
                            lane, Duration.ZERO, () -> recordHash(member, answer == null ? null : read(answer)))));
        }

        private Integer read(Bytes answer) {
            try {
                return HashResponse.parseFrom(CallAnswer.open(answer).toByteBuffer())
                        .getHash();
            } catch (KvorumException refusal) {
                tooLate |= refusal.status() == StatusCode.OUT_OF_RANGE;
            } catch (InvalidProtocolBufferException | IllegalArgumentException unreadable) {
                // Treated as a missing response.
            }
            return null;
        }

        /** @param hash null if there is none */
        private void recordHash(MemberId member, Integer hash) {
            if (hash != null) {
                found.put(member, hash);
            }
            awaited--;
            if (awaited > 0) {
                return;
            }
            boolean again = tooLate || !found.containsKey(self);
            if (again && number + 1 < AHEAD.length) {
                new Attempt(number + 1, others, then).begin();
            } else {
                then.accept(found.containsKey(self) ? found : Map.of());
            }
        }
    }
}
