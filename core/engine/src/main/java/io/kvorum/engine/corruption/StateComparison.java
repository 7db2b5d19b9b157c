package io.kvorum.engine.corruption;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.HashResponse;
import io.kvorum.engine.apply.EntryHashes;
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
 * Gathers hashes of what members have besides the history of keys, all after the same entry. Members that cannot say, such as those
 * of an earlier release, are left out. One lane.
 */
final class StateComparison {
    /** Each attempt ends then. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /**
     * How far the entry that is asked for lies behind the last applied one, attempt by attempt: where much is written, a question for
     * the present state comes too late; where little is, a later entry does not come.
     */
    private static final int[] AHEAD = {0, 0, 0, 32, 512, 8192};

    private final NodeRuntime runtime;
    private final Lane lane;
    private final MemberId self;
    private final PeerChannel channel;
    private final EntryHashes hashes;
    private final LongSupplier applied;

    StateComparison(
            NodeRuntime runtime,
            Lane lane,
            MemberId self,
            PeerChannel channel,
            EntryHashes hashes,
            LongSupplier applied) {
        this.runtime = runtime;
        this.lane = lane;
        this.self = self;
        this.channel = channel;
        this.hashes = hashes;
        this.applied = applied;
    }

    /** @param then gets the hashes that must be equal, with this member's own; none if no attempt came to a result */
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
            runtime.schedule(lane, PATIENCE, () -> own.completeExceptionally(new TimeoutException()));
            own.whenComplete((hash, failure) -> runtime.schedule(lane, Duration.ZERO, () -> take(self, hash)));
            others.forEach(member -> channel.call(
                            new PeerTarget.Known(member), HashAnswers.questionAfter(index), PATIENCE)
                    .whenComplete((answer, failure) -> runtime.schedule(
                            lane, Duration.ZERO, () -> take(member, answer == null ? null : read(answer)))));
        }

        private Integer read(Bytes answer) {
            try {
                return HashResponse.parseFrom(CallAnswer.open(answer).toByteBuffer())
                        .getHash();
            } catch (KvorumException refusal) {
                tooLate |= refusal.status() == StatusCode.OUT_OF_RANGE;
            } catch (InvalidProtocolBufferException | IllegalArgumentException unreadable) {
                // As good as no answer.
            }
            return null;
        }

        /** @param hash null if there is none */
        private void take(MemberId member, Integer hash) {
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
