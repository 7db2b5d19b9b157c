package io.kvorum.memory;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.config.SizeBound;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import java.util.List;
import java.util.Optional;

/** Makes logs in memory. */
final class MemoryWalFactory implements WalFactory {
    static final ConfigKey<Long> BYTES_MAX = ConfigKey.bytes(
            "bytes-max",
            512L << 20,
            1L << 20,
            1L << 40,
            "Maximum total size of the records kept, at least 1 MiB; a record can be at most a quarter of it.");

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(BYTES_MAX);
    }

    @Override
    public Optional<SizeBound> recordBytesMax() {
        return Optional.of(new SizeBound(BYTES_MAX, MemoryWalRecords::bytesFor));
    }

    @Override
    public WalOpener create(Config config, WalContext context) {
        MemoryWalRecords records = new MemoryWalRecords(config.get(BYTES_MAX));
        if (records.recordBytesMax() < context.recordBytesRequired()) {
            throw new ComponentException("the in-memory log must accept records of " + context.recordBytesRequired()
                    + " bytes; set " + BYTES_MAX + " to at least four times that");
        }
        return replay -> {
            MemoryWal log = new MemoryWal(records);
            if (log.firstLsn() <= log.appendedLsn()) {
                log.read(log.firstLsn(), Integer.MAX_VALUE, Long.MAX_VALUE, replay);
            }
            return log;
        };
    }
}
