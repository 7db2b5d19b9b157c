package io.kvorum.state.txn;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.state.mvcc.StoreFixture;
import io.kvorum.state.mvcc.row.RowMeter;
import io.kvorum.state.part.Outcome;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sorted and filtered ranges equal those of {@link StoreModel}. Unlike in {@link StoreModelProperties}, the stores have many leaves, many
 * ties, whole leaves of deleted keys, and a key with several blocks of revisions.
 */
@Tag("slow")
class SortedRangeModelTest {
    private static final Header HEADER = new Header(7, 8, 0, 9);
    private static final int KEYS = 700;
    private static final int STEPS = 900;
    private static final long LEASE = 1;
    private static final long[] LIMITS = {0, 1, 1, 2, 15, 16, 17, 100, 300, Long.MAX_VALUE - 1};

    private final StoreFixture fixture = new StoreFixture(100_000);
    private final StoreModel model = new StoreModel(Set.of(LEASE));
    private final HeldLeases leases = new HeldLeases(Set.of(LEASE));

    /** Like the member's lease filter, this forgets the past at a restart. */
    private final Set<ByteString> leasedSinceRestart = new HashSet<>();

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("kvorum.sorting.runs", 4))
                .map(offset -> Long.getLong("kvorum.sorting.seed", 1) + offset);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void r24_r26_r28_r29_r32_responsesAreTheModels(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int upkeepOneIn = seed % 2 == 0 ? 100 : STEPS;
        restart();
        for (int step = 0; step < STEPS; step++) {
            write(random);
            if (random.nextInt(upkeepOneIn) == 0) {
                model.compact(random.nextLong(Math.max(1, model.compactRevision + 1), model.revision + 1));
                fixture.compact(model.compactRevision);
            } else if (random.nextInt(upkeepOneIn) == 0) {
                restart();
            }
            fixture.compactStep(50);
            compare(range(random)
                    .setRevision(random.nextBoolean() ? 0 : readableRevision(random))
                    .build());
        }
    }

    private void restart() {
        fixture.restart();
        leasedSinceRestart.retainAll(leases.attached.keySet());
        fixture.store().useLeaseFilter((key, revision) -> leasedSinceRestart.contains(key));
    }

    /** A transaction whose range sees only some of its changes. */
    private void write(SplittableRandom random) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int first = random.nextInt(1, KEYS);
        if (random.nextInt(12) == 0) {
            txn.addSuccess(delete(first, first + 1 + random.nextInt(random.nextInt(4) == 0 ? 200 : 3)));
        } else {
            for (int i = first, end = first + random.nextInt(1, 20); i < end; i++) {
                txn.addSuccess(put(i, random));
            }
        }
        txn.addSuccess(random.nextInt(400) == 0 ? delete(0, 1) : put(0, random));
        txn.addSuccess(
                random.nextInt(txn.getSuccessCount() + 1),
                RequestOp.newBuilder().setRequestRange(range(random)));

        TxnResponse expected = model.txn(txn.build());
        UnreadAnswer<TxnAnswer> answer = new TxnExecutor(fixture.store(), leases)
                .txn(txn.build(), HEADER)
                .answer();
        TxnAnswer cached = answer.fromCache();
        if (cached != null) {
            assertThat(cached.toMessage()).isEqualTo(expected);
        }
        Outcome.Held<TxnAnswer> held = answer.hold();
        fixture.publish();
        assertThat(held.read(RowMeter.NONE).toMessage()).isEqualTo(expected);
        held.close();
    }

    private void compare(RangeRequest request) {
        RangeResponse expected = model.range(request, model.revision, model.compactRevision);
        RangeQuery query = new RangeQuery(fixture.store());
        RangeAnswer cached = query.tryRangeCached(request, HEADER, 16);
        if (cached != null) {
            assertThat(cached.toMessage()).as("%s", request).isEqualTo(expected);
        }
        assertThat(query.range(request, HEADER, RowMeter.NONE).toMessage())
                .as("%s", request)
                .isEqualTo(expected);
    }

    private RangeRequest.Builder range(SplittableRandom random) {
        int first = random.nextBoolean() ? 0 : random.nextInt(KEYS);
        return RangeRequest.newBuilder()
                .setKey(key(first))
                .setRangeEnd(key(first + random.nextInt(random.nextBoolean() ? 20 : 2 * KEYS)))
                .setSortOrderValue(random.nextInt(3))
                .setSortTargetValue(random.nextInt(5))
                .setLimit(LIMITS[random.nextInt(LIMITS.length)])
                .setKeysOnly(random.nextBoolean())
                .setMinModRevision(bound(random))
                .setMaxModRevision(bound(random))
                .setMinCreateRevision(bound(random))
                .setMaxCreateRevision(bound(random));
    }

    private long bound(SplittableRandom random) {
        return random.nextInt(5) == 0 ? random.nextLong(-1, model.revision + 2) : 0;
    }

    private long readableRevision(SplittableRandom random) {
        return random.nextLong(Math.max(1, model.compactRevision), model.revision + 1);
    }

    private RequestOp put(int number, SplittableRandom random) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(key(number)).setValue(key(random.nextInt(30)));
        if (random.nextInt(20) == 0) {
            leasedSinceRestart.add(put.setLease(LEASE).getKey());
        }
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    private static RequestOp delete(int from, int to) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key(from)).setRangeEnd(key(to)))
                .build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8(String.format(Locale.ROOT, "k%04d", number));
    }
}
