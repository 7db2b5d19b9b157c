package io.kvorum.wal.chronicle;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.config.SizeBound;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.wal.chronicle.file.Writing;
import io.kvorum.wal.chronicle.segment.SegmentSizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The base of this module's log factories, which differ only in how they write to a segment. Does no file I/O. */
abstract class SegmentedLogFactory implements WalFactory {
    static final ConfigKey<Long> SEGMENT_BYTES = ConfigKey.bytes(
            "segment-bytes",
            16L << 20,
            8L << 20,
            1L << 30,
            "Size of a write-ahead log segment. The maximum record size is a quarter of it, minus 1 KiB.");

    static final ConfigKey<Boolean> PREALLOCATE = ConfigKey.bool(
            "preallocate",
            true,
            "Preallocates each segment before use, except under a heavy load of large writes while the disk has more than 2 GiB free."
                    + " If false, a full disk is detected later.");

    static final ConfigKey<Boolean> NO_SYNCS = ConfigKey.bool(
                    "unsafe-no-fsync",
                    false,
                    "Disables fsync of the write-ahead log. Faster, but a power failure loses data. For tests only.")
            .withPlainName();

    /** Chooses how to write segments, once the directory exists. */
    abstract Writing writing(Config config, Volume files, Path directory) throws IOException;

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(SEGMENT_BYTES, PREALLOCATE, NO_SYNCS);
    }

    @Override
    public Optional<SizeBound> recordBytesMax() {
        return Optional.of(new SizeBound(SEGMENT_BYTES, SegmentSizes::wholeMebibytesFor));
    }

    @Override
    public WalOpener create(Config config, WalContext context) {
        SegmentSizes sizes =
                new SegmentSizes(config.get(SEGMENT_BYTES), context.recordBytesRequired(), config.get(PREALLOCATE));
        if (sizes.recordBytesMax() < context.recordBytesRequired()) {
            throw new ComponentException("--wal-" + name() + "-segment-bytes must be at least "
                    + SegmentSizes.segmentBytesFor(context.recordBytesRequired())
                    + " because records of " + context.recordBytesRequired() + " bytes must fit, but is "
                    + sizes.segmentBytes());
        }
        Volume files = config.get(NO_SYNCS) ? Volumes.withoutSyncs(context.volume(), path -> true) : context.volume();
        return new SegmentedLogOpener(context, sizes, files, () -> writing(config, files, context.directory()));
    }
}
