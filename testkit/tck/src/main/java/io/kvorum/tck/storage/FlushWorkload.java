package io.kvorum.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.volume.Volume;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.disk.PowerFailures;

/** Applies, flushes, replaces and defragments. After a crash, the rows must be those of a batch no older than the last flush. */
final class FlushWorkload implements PowerFailures.Workload {
    private final StorageBackendContract contract;
    private long applied;
    private long flushed;

    FlushWorkload(StorageBackendContract contract) {
        this.contract = contract;
    }

    @Override
    public Runnable recover(SimulatedRuntime runtime, Volume volume) {
        StorageFactory factory = contract.factory();
        StorageBackend storage = factory.create(
                contract.config(factory),
                new FixedStorageContext(
                                runtime, runtime.directory(), StorageSession.KEYSPACES, contract.valueBytesRequired())
                        .withVolume(volume));
        applied = NumberedBatches.last(StorageSession.rows(storage));
        assertThat(applied).as("the last recovered batch").isGreaterThanOrEqualTo(flushed);
        return () -> {
            storage.apply(NumberedBatches.batch(++applied));
            int choice = runtime.random("workload").nextInt(16);
            if (choice == 0) {
                PowerFailures.await(runtime, storage.defragment());
            } else if (choice == 1) {
                storage.replaceAll(new ListedRows(StorageSession.rows(storage)));
                flushed = applied;
            } else if (choice < 7) {
                PowerFailures.await(runtime, storage.flush());
                flushed = applied;
            }
        };
    }
}
