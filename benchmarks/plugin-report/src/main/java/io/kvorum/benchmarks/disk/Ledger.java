package io.kvorum.benchmarks.disk;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Generates puts and deletions, and records which of them a member has acknowledged. Thread-safe. */
final class Ledger {
    /** A put, or a deletion if the value is empty. */
    record Write(String key, ByteString value) {}

    private record Acknowledged(Write write, long revision) {
        @Override
        public String toString() {
            return "the acknowledged " + (write.value().isEmpty() ? "deletion" : "put") + " of key " + write.key()
                    + " at revision " + revision;
        }
    }

    private final SplittableRandom random;
    private final Map<String, Acknowledged> acknowledged = new HashMap<>();
    /** Writes without a response may take effect at any time, so their keys are not written again. */
    private final Map<String, Write> pending = new HashMap<>();

    private int keys;
    private int count;

    Ledger(long seed) {
        random = new SplittableRandom(seed);
    }

    synchronized Write next() {
        String key = "key-" + random.nextInt(keys + 1);
        Acknowledged last = acknowledged.get(key);
        boolean delete = false;
        if (last == null || pending.containsKey(key) || random.nextInt(3) == 0) {
            key = "key-" + keys++;
        } else {
            delete = !last.write().value().isEmpty() && random.nextInt(3) == 0;
        }
        // Storages often keep large values in separate files.
        byte[] value = new byte[delete ? 0 : random.nextInt(16, random.nextInt(8) == 0 ? 12_000 : 400)];
        random.nextBytes(value);
        Write write = new Write(key, ByteString.copyFrom(value));
        pending.put(key, write);
        return write;
    }

    /** The deletion of an existing key. Requires an acknowledged put whose key has not been written since. */
    synchronized Write nextDeletion() {
        String key = acknowledged.values().stream()
                .filter(last -> !last.write().value().isEmpty()
                        && !pending.containsKey(last.write().key()))
                .min(Comparator.comparingLong(Acknowledged::revision))
                .orElseThrow()
                .write()
                .key();
        Write write = new Write(key, ByteString.EMPTY);
        pending.put(key, write);
        return write;
    }

    synchronized void acknowledge(Write write, long revision) {
        pending.remove(write.key());
        acknowledged.put(write.key(), new Acknowledged(write, revision));
        count++;
    }

    /** The number of acknowledged writes. */
    synchronized int count() {
        return count;
    }

    /** Describes the newest acknowledged write. */
    synchronized Optional<String> newest() {
        return acknowledged.values().stream()
                .max(Comparator.comparingLong(Acknowledged::revision))
                .map(Object::toString);
    }

    /**
     * Compares a linearizable read of all keys with the writes. Requires that no write has been acknowledged since that
     * read began.
     */
    synchronized void verify(RangeResponse all) throws Violation {
        Map<String, KeyValue> found = new TreeMap<>();
        all.getKvsList().forEach(row -> found.put(row.getKey().toStringUtf8(), row));
        long revision = all.getHeader().getRevision();
        List<Acknowledged> oldestFirst = new ArrayList<>(acknowledged.values());
        oldestFirst.sort(Comparator.comparingLong(Acknowledged::revision));
        for (Acknowledged expected : oldestFirst) {
            String key = expected.write().key();
            KeyValue row = found.remove(key);
            Write actual = new Write(key, row == null ? ByteString.EMPTY : row.getValue());
            boolean intact =
                    actual.equals(expected.write()) && (row == null || row.getModRevision() == expected.revision());
            if (revision < expected.revision() || !(intact || actual.equals(pending.get(key)))) {
                throw new Violation(expected + " is lost: the store is at revision " + revision + ", and the key "
                        + (row == null ? "does not exist" : "has a value from revision " + row.getModRevision()));
            }
        }
        for (KeyValue row : found.values()) {
            String key = row.getKey().toStringUtf8();
            if (!new Write(key, row.getValue()).equals(pending.get(key))) {
                throw new Violation(
                        "key " + key + " has a value at revision " + row.getModRevision() + " that was never written");
            }
        }
    }
}
