package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads value files without their {@link ValueCatalog}, which may be damaged. Not thread-safe. */
public final class ValueRescue implements AutoCloseable {
    /** Short rows of text can resemble references, but to files far beyond the last one. */
    private static final int LOST_FILES_MAX = 1 << 24;

    /** Only a crash leaves more than one directory. */
    private final Map<ValueDirectory, List<ValueFile>> directories = new LinkedHashMap<>();

    private final int lastFile;

    /** Finds the files in {@code root}, except those of stores later than {@code generation}, which never became current. */
    public ValueRescue(Volume files, Path root, long generation) throws IOException {
        for (String name : files.list(root)) {
            if (name.matches(ValueDirectory.PREFIX + "[0-9]{1,18}")) {
                long number = Long.parseLong(name.substring(ValueDirectory.PREFIX.length()));
                if (number <= generation) {
                    ValueDirectory directory = new ValueDirectory(files, root, number);
                    directories.put(directory, directory.list());
                }
            }
        }
        lastFile = directories.values().stream()
                .flatMap(List::stream)
                .mapToInt(ValueFile::number)
                .max()
                .orElse(0);
    }

    /** Whether the store has used value files. */
    public boolean hasDirectory() {
        return !directories.isEmpty();
    }

    /** The value of the row for which the tree holds {@code stored}; null if that looks like a reference to a lost record. */
    public @Nullable Bytes value(Keyspace keyspace, Bytes key, Bytes stored) {
        ValueReference reference = ValueReference.decodeIfPlausible(stored);
        if (reference == null) {
            return stored;
        }
        for (ValueDirectory directory : directories.keySet()) {
            long end = (long) reference.position() + reference.recordBytes();
            ValueRecord record = read(directory, new ValueFile(reference.file(), end, 0, 0), reference.position());
            if (record != null && record.key().equals(key)) {
                return record.value();
            }
        }
        return keyspace.size() == Keyspace.SizeClass.BULK || reference.file() - lastFile < LOST_FILES_MAX
                ? null
                : stored;
    }

    /** Visits the live and dead records of a keyspace, up to the first damage in each file. */
    public void visit(Keyspace keyspace, RowVisitor visitor) {
        directories.forEach((directory, files) -> {
            for (ValueFile file : files) {
                long position = 0;
                ValueRecord record = read(directory, file, position);
                while (record != null) {
                    if (record.keyspace().equals(keyspace.name())) {
                        visitor.row(record.key(), record.value());
                    }
                    position += record.length();
                    record = read(directory, file, position);
                }
            }
        });
    }

    private static @Nullable ValueRecord read(ValueDirectory directory, ValueFile file, long position) {
        try {
            return directory.read(file, position);
        } catch (StorageException damaged) {
            return null;
        }
    }

    @Override
    public void close() {
        directories.keySet().forEach(ValueDirectory::close);
    }
}
