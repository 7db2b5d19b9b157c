package io.kvorum.examples.wholefile;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** The example storage with faults that only a real server shows, for the tests of the plug-in report. */
public final class FaultyStoragePlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "faulty";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<StorageFactory> storageFactories() {
        return List.of(
                new Factory("unsynced-install", UnsyncedInstall::open), new Factory("native-crash", NativeCrash::new));
    }

    private static StorageBackend example(StorageContext context) {
        return new WholeFilePlugin.Factory().create(Config.defaults(List.of()), context);
    }

    private record Factory(String name, Function<StorageContext, StorageBackend> open) implements StorageFactory {
        @Override
        public StorageBackend create(Config config, StorageContext context) {
            return open.apply(context);
        }
    }

    private record Context(
            NodeRuntime runtime, Path directory, Volume volume, List<Keyspace> keyspaces, long valueBytesRequired)
            implements StorageContext {}

    /** Disables syncs to install a snapshot, and never enables them again, so the flush that follows does not save it either. */
    private static final class UnsyncedInstall extends StorageDecorator {
        private final AtomicBoolean installing;

        private UnsyncedInstall(StorageBackend backend, AtomicBoolean installing) {
            super(backend);
            this.installing = installing;
        }

        static StorageBackend open(StorageContext context) {
            AtomicBoolean installing = new AtomicBoolean();
            Volume volume = Volumes.withoutSyncs(context.volume(), path -> installing.get());
            return new UnsyncedInstall(
                    example(new Context(
                            context.runtime(),
                            context.directory(),
                            volume,
                            context.keyspaces(),
                            context.valueBytesRequired())),
                    installing);
        }

        @Override
        public LoadedRows load(SortedRows rows) {
            LoadedRows loaded = super.load(rows);
            return () -> {
                installing.set(true);
                loaded.install();
            };
        }
    }

    /** Writes through a null pointer under load, as a native library might. */
    private static final class NativeCrash extends StorageDecorator {
        private int rows;

        NativeCrash(StorageContext context) {
            super(example(context));
        }

        @Override
        public void apply(WriteBatch batch) {
            rows += batch.size();
            if (rows > 200) {
                try {
                    Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
                    unsafe.setAccessible(true);
                    unsafe.getType()
                            .getMethod("putLong", long.class, long.class)
                            .invoke(unsafe.get(null), 0L, 0L);
                } catch (ReflectiveOperationException unavailable) {
                    throw new IllegalStateException(unavailable);
                }
            }
            super.apply(batch);
        }
    }
}
