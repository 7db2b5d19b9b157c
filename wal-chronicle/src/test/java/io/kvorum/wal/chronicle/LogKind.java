package io.kvorum.wal.chronicle;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFactoryDecorator;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.tck.FixedWalContext;
import java.util.function.UnaryOperator;

/** The logs of this module. */
enum LogKind {
    CHRONICLE,
    FILE;

    SegmentedLogFactory factory() {
        return this == CHRONICLE ? new ChronicleWalFactory() : new FileWalFactory();
    }

    /** A factory that replaces the volume of its context. */
    WalFactory factory(UnaryOperator<Volume> change) {
        return new WalFactoryDecorator(factory()) {
            @Override
            public WalOpener create(Config config, WalContext context) {
                var same = new FixedWalContext(context.runtime(), context.directory(), context.recordBytesRequired());
                return super.create(config, same.withVolume(change.apply(context.volume())));
            }
        };
    }
}
