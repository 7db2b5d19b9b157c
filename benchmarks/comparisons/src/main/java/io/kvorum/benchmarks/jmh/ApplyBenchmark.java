package io.kvorum.benchmarks.jmh;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.StorageParts;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.state.EntryObserver;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.StateContext;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Time per command on the apply path, in batches as consensus delivers them under load: encoding, decoding, execution,
 * the storage batch and its publication. Each iteration begins with a new store, as history only grows.
 */
public class ApplyBenchmark extends Microbenchmark {
    static final int BATCH = 100;
    private static final long TERM = 1;
    // Commands originate from another member, so no local caller waits for their responses.
    private static final long ORIGIN = 2;

    /** Keys in the store before anything is measured. */
    @Param("100000")
    public int keys;

    private final List<CommittedEntry> batch = new ArrayList<>();
    private final ByteString value = Workload.value(0);
    private ReplicatedState state;
    private long index;
    private long next;

    @Setup(Level.Iteration)
    public void fill() {
        index = 0;
        next = 0;
        state = new ReplicatedState(
                StorageParts.open("memory", new InlineRuntime(Path.of(".")).node, ReplicatedState.keyspaces()),
                StateContext.alone());
        while (next < keys) {
            insert();
        }
    }

    private <Q extends MessageLite> void add(Operation<Q, ?> operation, Q request) {
        index++;
        Bytes command = Command.encode(Caller.ANONYMOUS, operation, index, ORIGIN, index, 0, request);
        batch.add(new CommittedEntry.Command(index, TERM, command));
    }

    private PutRequest put(ByteString key) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }

    private void apply() {
        state.apply(batch, EntryObserver.NONE);
        state.afterPublication();
        batch.clear();
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void putOnExistingKeys() {
        for (int i = 0; i < BATCH; i++) {
            add(Operations.PUT, put(existing()));
        }
        apply();
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void insert() {
        for (int i = 0; i < BATCH; i++) {
            add(Operations.PUT, put(Workload.key(next++)));
        }
        apply();
    }

    /** Compares a key and puts it: the form of a compare-and-swap. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void txn() {
        for (int i = 0; i < BATCH; i++) {
            add(Operations.TXN, Workload.guardedPut(existing(), value));
        }
        apply();
    }

    private ByteString existing() {
        return Workload.key(Workload.mix(++next) % keys);
    }
}
