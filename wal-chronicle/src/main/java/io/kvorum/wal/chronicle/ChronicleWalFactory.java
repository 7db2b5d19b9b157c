package io.kvorum.wal.chronicle;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.wal.chronicle.file.FileSystemKind;
import io.kvorum.wal.chronicle.file.Writing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log whose records Chronicle puts into mapped memory, where the file system allows that. */
final class ChronicleWalFactory extends SegmentedLogFactory {
    static final String NAME = "chronicle";

    static final ConfigKey<Boolean> ALWAYS_MAP = ConfigKey.bool(
            "always-map",
            false,
            "Uses Chronicle Queue on any file system, not only on ext2, ext3, ext4, XFS, overlayfs and tmpfs."
                    + " A full disk can then stop the member.");

    private static final Logger LOG = LoggerFactory.getLogger(ChronicleWalFactory.class);

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(SEGMENT_BYTES, PREALLOCATE, ALWAYS_MAP, NO_SYNCS);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> readsDataOf() {
        return Set.of(FileWalFactory.NAME);
    }

    @Override
    public Optional<String> obstacle() {
        return ChronicleEnvironment.missingLibraries()
                .or(ChronicleEnvironment::missingFlags)
                .or(ChronicleEnvironment::deniedUnsafe);
    }

    @Override
    public WalOpener create(Config config, WalContext context) {
        obstacle().ifPresent(missing -> {
            throw new ComponentException(missing + ", or choose --wal=" + FileWalFactory.NAME
                    + ", which needs no flags and reads the same data");
        });
        if (config.get(ALWAYS_MAP) && !config.get(PREALLOCATE)) {
            throw new ComponentException("--wal-chronicle-always-map needs --wal-chronicle-preallocate=true");
        }
        ChronicleEnvironment.prepare();
        return super.create(config, context);
    }

    @Override
    Writing writing(Config config, Volume files, Path directory) throws IOException {
        String reason;
        if (!config.get(PREALLOCATE)) {
            reason = "--wal-chronicle-preallocate is false";
        } else if (!files.identity(directory).equals(Volume.local().identity(directory))) {
            reason = "its volume cannot be memory-mapped";
        } else if (files.overwritesInPlace(directory)) {
            return Writing.MAPPED;
        } else if (config.get(ALWAYS_MAP) || FileSystemKind.isGuardable(directory)) {
            return Writing.GUARDED;
        } else {
            reason = "on this file system, a full disk could make a memory-mapped write stop the member;"
                    + " set --wal-chronicle-always-map to accept that";
        }
        LOG.info("the log in {} uses system calls instead of Chronicle Queue: {}", directory, reason);
        return Writing.EACH;
    }
}
