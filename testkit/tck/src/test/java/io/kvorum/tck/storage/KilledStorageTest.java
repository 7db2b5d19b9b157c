package io.kvorum.tck.storage;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.ContractRun;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedStorageFactory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A flaw that shows only when a process is killed: storages with files of their own, a right one and a wrong one. */
@Tag("deep")
class KilledStorageTest {
    abstract static class Storage extends StorageBackendContract {
        private final List<List<Keyspace>> files;

        Storage(List<List<Keyspace>> files) {
            this.files = files;
        }

        @Override
        protected StorageFactory factory() {
            return new FiledStorageFactory(files);
        }
    }

    private record FiledStorageFactory(List<List<Keyspace>> files) implements StorageFactory {
        @Override
        public String name() {
            return "filed";
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            StorageBackend empty =
                    new SimulatedStorageFactory(new SimulatedDisk(new SplittableRandom(1))).create(config, context);
            return FiledStorage.open(empty, context.directory(), files);
        }
    }

    static class Sto1FlushesAllKeyspacesTogether extends Storage {
        Sto1FlushesAllKeyspacesTogether() {
            super(List.of(StorageSession.KEYSPACES));
        }
    }

    static class Sto1FlushesOneKeyspaceAfterTheOther extends Storage {
        Sto1FlushesOneKeyspaceAfterTheOther() {
            super(StorageSession.KEYSPACES.stream().map(List::of).toList());
        }
    }

    @TestFactory
    Stream<DynamicTest> flushingOneKeyspaceAfterTheOtherIsNoticed() {
        return Stream.of(ContractRun.notices(
                Sto1FlushesAllKeyspacesTogether.class,
                Sto1FlushesOneKeyspaceAfterTheOther.class,
                "required_sto1_aKilledProcessLeavesAllKeyspacesAfterTheSameBatch"));
    }
}
