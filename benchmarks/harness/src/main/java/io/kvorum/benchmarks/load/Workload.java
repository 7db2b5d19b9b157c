package io.kvorum.benchmarks.load;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/**
 * One kind of call, many times.
 *
 * @param method what is called
 * @param request the request of the n-th operation
 * @param clients how many calls are under way at once
 * @param connections over how many connections
 */
public record Workload(
        MethodDescriptor<byte[], byte[]> method, LongFunction<byte[]> request, int clients, int connections) {
    public static final int VALUE_BYTES = 256;
    public static final int BATCH_KEYS = 100;
    private static final String RANGE_PREFIX = "r/";
    private static final ByteString SINGLE_KEY = ByteString.copyFromUtf8("single-key");
    private static final LongFunction<ByteString> VALUES = values(512, VALUE_BYTES);

    /** Puts of 8-byte keys, spread over {@code keys} of them, with values that do not compress. */
    public static Workload puts(int clients, int connections, long keys) {
        return new Workload(RawCalls.PUT, n -> put(key(mix(n) % keys), value(n)), clients, connections);
    }

    /** Transactions that compare a key and write it, as an API server of Kubernetes does. The comparison always holds. */
    public static Workload transactions(int clients, int connections, long keys) {
        return new Workload(
                RawCalls.TXN, n -> guardedPut(key(mix(n) % keys), value(n)).toByteArray(), clients, connections);
    }

    /** A transaction whose comparison always holds. */
    public static TxnRequest guardedPut(ByteString key, ByteString value) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.LESS)
                        .setModRevision(Long.MAX_VALUE))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value)))
                .build();
    }

    /** Gets of one key. */
    public static Workload gets(boolean serializable, int clients, int connections) {
        byte[] request = RangeRequest.newBuilder()
                .setKey(SINGLE_KEY)
                .setSerializable(serializable)
                .build()
                .toByteArray();
        return new Workload(RawCalls.RANGE, n -> request, clients, connections);
    }

    /** Ranges over the keys that {@link #rangeFill} has stored. */
    public static Workload ranges(int clients, int connections) {
        byte[] request = BlockingClient.keysUnder(RANGE_PREFIX).build().toByteArray();
        return new Workload(RawCalls.RANGE, n -> request, clients, connections);
    }

    /** Stores what the reading workloads read. */
    public static Workload rangeFill() {
        return new Workload(
                RawCalls.PUT,
                n -> n == 0
                        ? put(SINGLE_KEY, value(0))
                        : put(ByteString.copyFromUtf8(RANGE_PREFIX + String.format("%06d", n)), value(n)),
                64,
                8);
    }

    /** Stores {@code n}-th of many different 16-byte keys. */
    public static Workload bulkFill() {
        return new Workload(RawCalls.PUT, n -> put(bulkKey(n), value(n)), 1000, 100);
    }

    /** Gets of keys that {@link #bulkFill} has stored, in no order. */
    public static Workload bulkGets(int clients, int connections, long keys) {
        return new Workload(
                RawCalls.RANGE,
                n -> RangeRequest.newBuilder()
                        .setKey(bulkKey(mix(n) % keys))
                        .build()
                        .toByteArray(),
                clients,
                connections);
    }

    /** Puts to keys that {@link #bulkFill} has stored, in no order. */
    public static Workload bulkPuts(int clients, int connections, long keys) {
        return new Workload(RawCalls.PUT, n -> put(bulkKey(mix(n) % keys), value(n)), clients, connections);
    }

    /** Stores the keys of {@link #bulkFill} from number {@code from} to before {@code to}, {@link #BATCH_KEYS} in each transaction. */
    public static Workload batchFill(long from, long to) {
        return batches(
                to - from,
                n -> PutRequest.newBuilder().setKey(bulkKey(from + n)).setValue(value(from + n)));
    }

    /** Executes {@code count} puts, {@link #BATCH_KEYS} in each transaction. That takes {@link #batchesFor} requests. */
    public static Workload batches(long count, LongFunction<PutRequest.Builder> put) {
        LongFunction<byte[]> batch = n -> {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (long key = n * BATCH_KEYS; key < Math.min(count, (n + 1) * BATCH_KEYS); key++) {
                puts.addSuccessBuilder().setRequestPut(put.apply(key));
            }
            return puts.build().toByteArray();
        };
        return new Workload(RawCalls.TXN, batch, 16, 1);
    }

    public static long batchesFor(long count) {
        return (count + BATCH_KEYS - 1) / BATCH_KEYS;
    }

    /** Stores different keys in scattered order, each with its own {@link PodValues pod value}. */
    public static Workload podFill(int valueBytes) {
        return new Workload(
                RawCalls.PUT,
                n -> put(bulkKey(mix(n)), UnsafeByteOperations.unsafeWrap(PodValues.of(n, valueBytes))),
                64,
                8);
    }

    static byte[] put(ByteString key, ByteString value) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build().toByteArray();
    }

    /** A key of 8 bytes. */
    public static ByteString key(long number) {
        return UnsafeByteOperations.unsafeWrap(Longs.toByteArray(number));
    }

    private static ByteString bulkKey(long number) {
        return ByteString.copyFromUtf8(HexFormat.of().toHexDigits(number));
    }

    /** Spreads numbers that follow one another; never negative. */
    public static long mix(long n) {
        long mixed = n * 0x9E3779B97F4A7C15L;
        return (mixed ^ mixed >>> 29) & Long.MAX_VALUE;
    }

    /** A value of {@link #VALUE_BYTES} that does not compress. */
    public static ByteString value(long number) {
        return VALUES.apply(number);
    }

    /** Repeats after {@code count} values. */
    private static LongFunction<ByteString> values(int count, int bytes) {
        SplittableRandom random = new SplittableRandom(42);
        ByteString[] values = new ByteString[count];
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            values[i] = ByteString.copyFrom(value);
        }
        return n -> values[(int) (n % count)];
    }
}
