package io.kvorum.wal.chronicle;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.wal.chronicle.file.OperatingSystemFiles;
import io.kvorum.wal.chronicle.file.SegmentFiles;
import io.kvorum.wal.chronicle.file.Writing;
import java.util.Optional;
import java.util.Set;

/** The log whose records Chronicle puts into mapped memory, where the file system allows that. */
final class ChronicleWalFactory extends SegmentedLogFactory {
    static final String NAME = "chronicle";

    ChronicleWalFactory() {
        this(new OperatingSystemFiles());
    }

    ChronicleWalFactory(SegmentFiles files) {
        super(files);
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
        return ChronicleEnvironment.missingLibraries().or(ChronicleEnvironment::missingFlags);
    }

    @Override
    public WalOpener create(Config config, WalContext context) {
        obstacle().ifPresent(missing -> {
            throw new ComponentException(missing + ", or choose --wal=" + FileWalFactory.NAME
                    + ", which needs no flags and reads the same data");
        });
        ChronicleEnvironment.prepare();
        return super.create(config, context);
    }

    /** Mapped memory that has no space ends the process, so there is none without preallocation. */
    @Override
    SegmentFiles files(boolean syncs, boolean preallocates) {
        return new OperatingSystemFiles(syncs, preallocates ? Writing.MAPPED : Writing.EACH);
    }
}
