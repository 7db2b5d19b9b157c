package io.kvorum.simulation.node;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;

/** The write-ahead log of one simulated disk, on real files. */
record RealWal(WalFactory factory, Config config, RealFolder folder) implements WalFactory {
    @Override
    public String name() {
        return factory.name();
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
