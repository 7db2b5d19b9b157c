package io.kvorum.tck.storage;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.ContractRun;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedStorageFactory;
import io.kvorum.tck.storage.SerializedImages.Flaw;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** For each rule of storage images, an implementation that breaks it fails the rule's test. */
class WrongImagesTest {
    abstract static class WithImages extends SimulatedStorageContractTest {
        private final Flaw flaw;

        WithImages(Flaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected StorageFactory factory() {
            return new Factory(disk, flaw);
        }

        @Override
        protected Path crash(Path directory) {
            disk.crash(CrashLoss.ALL_UNSYNCED);
            return directory;
        }
    }

    private record Factory(SimulatedDisk disk, Flaw flaw) implements StorageFactory {
        @Override
        public String name() {
            return "serialized";
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            return new SerializedImages(new SimulatedStorageFactory(disk).create(config, context), flaw);
        }
    }

    static class Right extends WithImages {
        Right() {
            super(Flaw.NONE);
        }
    }

    static class MissesUnflushedBatches extends WithImages {
        MissesUnflushedBatches() {
            super(Flaw.MISSES_UNFLUSHED_BATCHES);
        }
    }

    static class FreezesAtFirstRead extends WithImages {
        FreezesAtFirstRead() {
            super(Flaw.FREEZES_AT_FIRST_READ);
        }
    }

    static class SplitsABatch extends WithImages {
        SplitsABatch() {
            super(Flaw.SPLITS_A_BATCH);
        }
    }

    static class AppliesBatchAfterSwitch extends WithImages {
        AppliesBatchAfterSwitch() {
            super(Flaw.APPLIES_BATCH_AFTER_SWITCH);
        }
    }

    static class InstallsWhenLoaded extends WithImages {
        InstallsWhenLoaded() {
            super(Flaw.INSTALLS_WHEN_LOADED);
        }
    }

    static class IgnoresChecksum extends WithImages {
        IgnoresChecksum() {
            super(Flaw.IGNORES_CHECKSUM);
        }
    }

    static class FailsAfterDamage extends WithImages {
        FailsAfterDamage() {
            super(Flaw.FAILS_AFTER_DAMAGE);
        }
    }

    @TestFactory
    Stream<DynamicTest> eachFlawIsNoticed() {
        return Stream.of(
                notices(MissesUnflushedBatches.class, "optional_sto12_anImageIsFrozenAndGivesTheSameRows"),
                notices(FreezesAtFirstRead.class, "optional_sto12_anImageIsFrozenAndGivesTheSameRows"),
                notices(SplitsABatch.class, "optional_sto12_anImageOpenedDuringWritesHoldsWholeBatches"),
                notices(AppliesBatchAfterSwitch.class, "optional_sto13_anImageIsInstalledTogetherWithTheReadersBatch"),
                notices(InstallsWhenLoaded.class, "optional_sto13_anAbandonedImageChangesNothing"),
                notices(IgnoresChecksum.class, "optional_sto14_aDamagedImageIsRejectedAndTheStorageStaysUsable"),
                notices(FailsAfterDamage.class, "optional_sto14_aDamagedImageIsRejectedAndTheStorageStaysUsable"));
    }

    private static DynamicTest notices(Class<?> wrong, String test) {
        return ContractRun.notices(Right.class, wrong, test);
    }
}
