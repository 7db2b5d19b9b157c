package io.kvorum.benchmarks.jmh;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.StorageParts;
import io.kvorum.state.EntryObserver;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.StateContext;
import io.kvorum.state.command.Operations;
import java.nio.file.Path;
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

    /** Keys in the store before anything is measured. */
    @Param("100000")
    public int keys;

    private EntryBatch batch;
    private ReplicatedState state;
    private long next;

    @Setup(Level.Iteration)
    public void fill() {
        batch = new EntryBatch();
        state = new ReplicatedState(
                StorageParts.open("memory", new InlineRuntime(Path.of(".")).node, ReplicatedState.keyspaces()),
                StateContext.alone());
        batch.fill(keys, this::apply);
        next = keys;
    }

    private void apply() {
        state.apply(batch.entries(), EntryObserver.NONE);
        state.afterPublication();
        batch.clear();
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void putOnExistingKeys() {
        for (int i = 0; i < BATCH; i++) {
            batch.addPut(existing());
        }
        apply();
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void insert() {
        for (int i = 0; i < BATCH; i++) {
            batch.addPut(Workload.key(next++));
        }
        apply();
    }

    /** Puts a key if it exists: the form of a compare-and-swap. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void txn() {
        for (int i = 0; i < BATCH; i++) {
            ByteString key = existing();
            batch.add(
                    Operations.TXN,
                    TxnRequest.newBuilder()
                            .addCompare(Compare.newBuilder()
                                    .setKey(key)
                                    .setTarget(Compare.CompareTarget.VERSION)
                                    .setResult(Compare.CompareResult.GREATER)
                                    .setVersion(0))
                            .addSuccess(RequestOp.newBuilder().setRequestPut(batch.put(key)))
                            .build());
        }
        apply();
    }

    private ByteString existing() {
        return Workload.key(Workload.mix(++next) % keys);
    }
}
