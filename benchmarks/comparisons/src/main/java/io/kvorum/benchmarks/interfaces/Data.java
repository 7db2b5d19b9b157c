package io.kvorum.benchmarks.interfaces;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.benchmarks.load.Workload;
import java.util.Random;

/** Keys like paths, with values of 16 to 500 bytes. Both sides get the same ones. */
final class Data {
    /** The prefix of the keys that a store keeps. */
    static final String STORED = "data/";

    /** The prefix of the keys that a script writes and deletes. */
    static final String SCRATCH = "scratch/";

    private static final ByteString LETTERS = ByteString.copyFromUtf8(new Random(7)
            .ints(1 << 20, 'a', 'z' + 1)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString());

    /** A prime above any number of keys, so that its multiples visit each key once. */
    private static final long STRIDE = 2_147_483_647;

    private Data() {}

    /** Keys sort by their numbers. */
    static String key(String prefix, long number) {
        return "%s%05d/item-%03d".formatted(prefix, number / 1_000, number % 1_000);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Letters, which every interface takes without escaping. */
    static ByteString value(int bytes) {
        return LETTERS.substring(0, bytes);
    }

    static PutRequest.Builder put(String prefix, long number) {
        int begin = (int) (Workload.mix(number) % (LETTERS.size() - 500));
        return PutRequest.newBuilder()
                .setKey(bytes(key(prefix, number)))
                .setValue(LETTERS.substring(begin, begin + 16 + begin % 485));
    }

    /** Transactions that put so many keys in scattered order. */
    static Workload fill(String prefix, int keys, long lease) {
        return Workload.batches(keys, n -> put(prefix, n * STRIDE % keys).setLease(lease));
    }
}
