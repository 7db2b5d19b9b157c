package io.kvorum.e2e.examples;

import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.node.Parts;
import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFactoryDecorator;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.storage.mapdb.MapDbPlugin;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.wal.chronicle.ChroniclePlugin;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Raft with MapDB and the {@code file} log on the simulated volume; also for {@code kvorum-sim --parts}. */
public final class ShippedParts implements Supplier<Parts> {
    private static final StorageFactory MAPDB =
            new MapDbPlugin().storageFactories().get(0);
    static final WalFactory FILE = new ChroniclePlugin().walFactories().get(1);

    @Override
    public Parts get() {
        return on(UnaryOperator.identity());
    }

    static Parts on(UnaryOperator<Volume> change) {
        return DefaultParts.raft()
                .withWal(disk -> new WalFactoryDecorator(FILE) {
                    @Override
                    public WalOpener create(Config defaults, WalContext context) {
                        disk.setSyncLatency(((SimulatedRuntime) context.runtime()).simulation(), Duration.ofMillis(1));
                        var same = new FixedWalContext(context.runtime(), context.directory(), 8 << 10);
                        return super.create(
                                config(FILE, "segment-bytes", 192 << 10),
                                same.withVolume(change.apply(context.volume())));
                    }
                })
                .withStorage(disk -> new StorageFactory() {
                    @Override
                    public String name() {
                        return MAPDB.name();
                    }

                    @Override
                    public StorageBackend create(Config defaults, StorageContext context) {
                        var same = new FixedStorageContext(
                                context.runtime(),
                                context.directory(),
                                context.keyspaces(),
                                context.valueBytesRequired());
                        return MAPDB.create(
                                config(MAPDB, "value-file-threshold-bytes", 32),
                                same.withVolume(change.apply(context.volume())));
                    }
                });
    }

    /** Sets a size so small that a short run fills segments and uses value files. */
    @SuppressWarnings("unchecked")
    private static Config config(ComponentFactory<?, ?> factory, String name, long bytes) {
        ConfigKey<?> size = factory.configKeys().stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .orElseThrow();
        return Config.builder(factory.configKeys())
                .set((ConfigKey<Long>) size, bytes)
                .build();
    }
}
