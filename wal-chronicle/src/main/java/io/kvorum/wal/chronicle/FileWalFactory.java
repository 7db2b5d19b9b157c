package io.kvorum.wal.chronicle;

import io.kvorum.wal.chronicle.file.OperatingSystemFiles;
import io.kvorum.wal.chronicle.file.SegmentFiles;
import io.kvorum.wal.chronicle.file.Writing;
import java.util.Set;

/** The log that writes with system calls. It loads no Chronicle class and needs no JVM flag. */
final class FileWalFactory extends SegmentedLogFactory {
    static final String NAME = "file";

    FileWalFactory() {
        this(new OperatingSystemFiles(true, Writing.GATHERED));
    }

    FileWalFactory(SegmentFiles files) {
        super(files);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> readsDataOf() {
        return Set.of(ChronicleWalFactory.NAME);
    }

    /** A buffered record must not run out of space at the sync, so records are buffered only with preallocation. */
    @Override
    SegmentFiles files(boolean syncs, boolean preallocates) {
        return new OperatingSystemFiles(syncs, preallocates ? Writing.GATHERED : Writing.EACH);
    }
}
