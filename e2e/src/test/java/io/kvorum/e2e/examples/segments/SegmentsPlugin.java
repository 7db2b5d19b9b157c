package io.kvorum.e2e.examples.segments;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import java.util.List;

/** Offers the log {@code segments}. */
public final class SegmentsPlugin implements KvorumPlugin, WalFactory {
    private static final ConfigKey<Long> SEGMENT_BYTES =
            ConfigKey.bytes("segment-bytes", 16L << 20, 1L << 10, 1L << 30, "Size of a segment, in bytes.");

    @Override
    public String name() {
        return "segments";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<WalFactory> walFactories() {
        return List.of(this);
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(SEGMENT_BYTES);
    }

    @Override
    public WalOpener create(Config config, WalContext context) {
        return replay -> new SegmentsLog(context, config.get(SEGMENT_BYTES), replay);
    }
}
