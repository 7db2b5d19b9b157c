package io.kvorum.utl.salvage;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.PairState;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Fills the holes of the history with copies of their rows. Rows that the storage reports as absent are not copied. */
final class HoleFiller {
    private static final int BATCH_BYTES = 4 << 20;

    private final StorageEvidence storage;
    private final StorageBackend target;
    private final long compacted;

    /** The client's key of each copied row that a compaction may have removed, together with a later deletion of that key. */
    private final Map<Bytes, ByteString> possiblyCompacted = new TreeMap<>();

    private long newestRevision;

    HoleFiller(StorageEvidence storage, StorageBackend target, long compacted) {
        this.storage = storage;
        this.target = target;
        this.compacted = storage.lacks(EngineRows.FACTS) ? Long.MAX_VALUE : compacted;
    }

    /** Returns the number of rows that were copied. */
    long fill(Consumer<RowVisitor> source) {
        Set<Bytes> copied = new TreeSet<>();
        WriteBatch batch = new WriteBatch();
        source.accept((sliced, value) -> {
            // A slice would keep its whole record in memory.
            Bytes key = Bytes.wrap(sliced.toByteArray());
            if (!isDamaged(key) || target.get(EngineRows.KEYS, key) != null || !copied.add(key)) {
                return;
            }
            long revision = StorageEvidence.revision(key);
            newestRevision = Math.max(newestRevision, revision);
            if (revision <= compacted) {
                ByteString name = Rows.key(ByteString.copyFrom(value.toByteBuffer()));
                possiblyCompacted.put(key, ByteString.copyFrom(name.toByteArray()));
            }
            batch.put(EngineRows.KEYS, key, value);
            if (batch.bytes() > BATCH_BYTES) {
                target.apply(batch);
                batch.clear();
            }
        });
        target.apply(batch);
        return copied.size();
    }

    private boolean isDamaged(Bytes key) {
        boolean isInHole = storage.holes().stream()
                .anyMatch(hole -> hole.keyspace().equals(EngineRows.KEYS)
                        && (hole.after() == null || hole.after().compareTo(key) < 0)
                        && (hole.before() == null || hole.before().compareTo(key) > 0));
        if (!isInHole) {
            return false;
        }
        try {
            Objects.requireNonNull(storage.rows()).get(EngineRows.KEYS, key);
            return false;
        } catch (StorageException damaged) {
            return true;
        }
    }

    /** The newest copied revision, or 0. */
    long newestRevision() {
        return newestRevision;
    }

    /** The keys whose value in the recovered state is a copy that may be outdated. */
    List<Loss> unverifiedKeys(ReplicatedState state) {
        List<Loss> unverified = new ArrayList<>();
        possiblyCompacted.forEach((row, key) -> {
            long revision = StorageEvidence.revision(row);
            PairState current = state.keys().view().find(key);
            if (current != null && current.modRevision() == revision) {
                unverified.add(Loss.of(
                                "unverified",
                                "any change or deletion of key " + key.toStringUtf8() + " after revision " + revision
                                        + ": it was restored from a copy that may be outdated")
                        .with("revision", revision)
                        .with("key", Base64.getEncoder().encodeToString(key.toByteArray())));
            }
        });
        return unverified;
    }
}
