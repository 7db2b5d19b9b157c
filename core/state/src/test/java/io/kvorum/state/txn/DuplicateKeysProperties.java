package io.kvorum.state.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The check finds what a comparison of each key with each other one finds (R80-R82), and does not take as long. */
class DuplicateKeysProperties {
    /** About what fits into a request. */
    private static final int MANY = 100_000;

    /** Far more than it takes on a slow machine, and far less than comparing each with each would. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @Property(tries = 1000)
    void itFindsWhatComparingAllWithAllFinds(@ForAll long seed) {
        List<RequestOp> operations = operations(new Random(seed), 3);
        boolean expected = new EachWithEach().collect(operations) == null;

        boolean found = false;
        try {
            DuplicateKeys.check(operations);
        } catch (KvorumException failure) {
            assertThat(failure.is(ErrorCode.DUPLICATE_KEY)).isTrue();
            found = true;
        }
        assertThat(found).isEqualTo(expected);
    }

    @Example
    void manyPutsAndDeletesSideBySideTakeNoTime() {
        List<RequestOp> operations = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            operations.add(put("p" + i));
            operations.add(delete("d" + i, "d" + i + "\0"));
        }
        assertTimeoutPreemptively(PATIENCE, () -> DuplicateKeys.check(operations));
    }

    @Example
    void manyPutsDeepInsideTakeNoTime() {
        List<RequestOp> operations = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            operations.add(put("p" + i));
        }
        for (int level = 0; level < 40; level++) {
            TxnRequest nested =
                    TxnRequest.newBuilder().addAllSuccess(operations).build();
            operations = List.of(RequestOp.newBuilder().setRequestTxn(nested).build(), put("level" + level));
        }
        List<RequestOp> all = operations;
        assertTimeoutPreemptively(PATIENCE, () -> DuplicateKeys.check(all));
    }

    @Example
    void keysOfEqualHashesTakeNoTime() {
        // "Aa" and "BB" have the same hash, and so have all words made of them.
        List<RequestOp> operations = new ArrayList<>();
        for (int i = 0; i < 1 << 16; i++) {
            StringBuilder key = new StringBuilder();
            for (int bit = 0; bit < 16; bit++) {
                key.append((i >> bit & 1) == 0 ? "Aa" : "BB");
            }
            operations.add(put(key.toString()));
        }
        assertTimeoutPreemptively(PATIENCE, () -> DuplicateKeys.check(operations));
    }

    private static List<RequestOp> operations(Random random, int depth) {
        List<RequestOp> operations = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            String key = key(random);
            operations.add(
                    switch (random.nextInt(depth == 0 ? 3 : 5)) {
                        case 0, 1 -> put(key);
                        case 2 -> delete(key, random.nextBoolean() ? "" : random.nextInt(4) == 0 ? "\0" : key(random));
                        default ->
                            RequestOp.newBuilder()
                                    .setRequestTxn(TxnRequest.newBuilder()
                                            .addAllSuccess(operations(random, depth - 1))
                                            .addAllFailure(operations(random, depth - 1)))
                                    .build();
                    });
        }
        return operations;
    }

    private static String key(Random random) {
        return String.valueOf((char) ('a' + random.nextInt(12)));
    }

    private static RequestOp put(String key) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
    }

    private static RequestOp delete(String key, String end) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setRangeEnd(ByteString.copyFromUtf8(end)))
                .build();
    }

    /** The rules as they are written down. */
    private static final class EachWithEach {
        private final Set<String> puts = new HashSet<>();
        private final List<DeleteRangeRequest> deletes = new ArrayList<>();

        /** Null if a key is written twice. */
        EachWithEach collect(List<RequestOp> operations) {
            operations.stream()
                    .filter(RequestOp::hasRequestDeleteRange)
                    .forEach(one -> deletes.add(one.getRequestDeleteRange()));
            for (RequestOp operation : operations) {
                if (operation.hasRequestTxn() && !addNested(operation.getRequestTxn())) {
                    return null;
                }
            }
            for (RequestOp operation : operations) {
                if (operation.hasRequestPut()
                        && !addPut(operation.getRequestPut().getKey().toStringUtf8())) {
                    return null;
                }
            }
            return this;
        }

        private boolean addNested(TxnRequest request) {
            EachWithEach success = new EachWithEach().collect(request.getSuccessList());
            EachWithEach failure = new EachWithEach().collect(request.getFailureList());
            if (success == null || failure == null) {
                return false;
            }
            Set<String> either = new HashSet<>(success.puts);
            either.addAll(failure.puts);
            if (!either.stream().allMatch(this::addPut)) {
                return false;
            }
            deletes.addAll(success.deletes);
            deletes.addAll(failure.deletes);
            return true;
        }

        private boolean addPut(String key) {
            return puts.add(key)
                    && deletes.stream().noneMatch(delete -> {
                        String from = delete.getKey().toStringUtf8();
                        String to = delete.getRangeEnd().toStringUtf8();
                        return to.isEmpty() ? key.equals(from) : key.compareTo(from) >= 0 && key.compareTo(to) < 0;
                    });
        }
    }
}
