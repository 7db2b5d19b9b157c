package io.kvorum.simulation.node;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFactoryDecorator;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;

/** The write-ahead log of one simulated disk, on real files. */
final class RealWal extends WalFactoryDecorator {
    private final Config config;
    private final RealFolder folder;

    RealWal(WalFactory factory, Config config, RealFolder folder) {
        super(factory);
        this.config = config;
        this.folder = folder;
    }

    @Override
    public WalOpener create(Config none, WalContext context) {
        return replay -> folder.open(
                files -> factory.create(
                                config, new FixedWalContext(context.runtime(), files, context.recordBytesRequired()))
                        .open(replay),
                WriteAheadLog::close);
    }
}
