package io.kvorum.benchmarks.jmh;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import java.util.ArrayList;
import java.util.List;

/** Entries of a log, in batches as consensus delivers them. */
final class EntryBatch {

    static final long TERM = 1;

    // Commands originate from another member, so no local caller waits for their responses.
    private static final long ORIGIN = 2;

    private final List<CommittedEntry> entries = new ArrayList<>();
    private final ByteString value = Workload.values().apply(0);
    private long index;

    /** Index of the last entry. */
    long index() {
        return index;
    }

    /** Reserves the next index for an entry that the caller creates. */
    long skip() {
        return ++index;
    }

    /** Adds a command to the next batch. */
    <Q extends MessageLite> void add(Operation<Q, ?> operation, Q request) {
        index++;
        Bytes command = Command.encode(Caller.ANONYMOUS, operation, index, ORIGIN, index, 0, request);
        entries.add(new CommittedEntry.Command(index, TERM, command));
    }

    /** Adds a put of a value that does not compress. */
    void addPut(ByteString key) {
        add(Operations.PUT, put(key));
    }

    PutRequest put(ByteString key) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }

    /** The entries added since {@link #clear()}. */
    List<CommittedEntry> entries() {
        return entries;
    }

    void clear() {
        entries.clear();
    }

    /** Adds puts of keys {@code 0} to {@code count - 1}, and runs {@code apply} after each batch. */
    void fill(int count, Runnable apply) {
        for (int n = 0; n < count; n++) {
            addPut(Workload.key(n));
            if (n % 1_000 == 999 || n == count - 1) {
                apply.run();
            }
        }
    }
}
