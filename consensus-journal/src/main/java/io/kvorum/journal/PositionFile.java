package io.kvorum.journal;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The position in a file of 32 bytes: format, index, epoch, token and a checksum. It is overwritten in place, within one disk sector,
 * so saving needs no free space and cannot be torn.
 */
final class PositionFile implements PositionStore {
    private static final Logger LOG = LoggerFactory.getLogger(PositionFile.class);
    static final String NAME = "journal-position";
    private static final int FORMAT = 1;
    private static final int BYTES = 32;

    private final Supplier<Volume> volumes;
    private final Supplier<Path> directory;
    private @Nullable Volume volume;
    private @Nullable VolumeFile file;

    /** The suppliers are not called before the member starts, because that creates the directory. */
    PositionFile(Supplier<Volume> volumes, Supplier<Path> directory) {
        this.volumes = volumes;
        this.directory = directory;
    }

    private Volume volume() {
        if (volume == null) {
            volume = volumes.get();
        }
        return volume;
    }

    private Path path() {
        return directory.get().resolve(NAME);
    }

    @Override
    public Position load() {
        Path path = path();
        byte[] content;
        try {
            content = volume().exists(path) ? Volumes.read(volume(), path) : new byte[0];
        } catch (IOException failure) {
            throw new ComponentException("cannot read " + path + ": " + failure, failure);
        }
        // Empty after a crash between creation and the first write
        if (content.length == 0) {
            return Position.START;
        }
        ByteBuffer in = ByteBuffer.wrap(content);
        if (content.length != BYTES || in.getInt() != FORMAT || in.getInt(BYTES - 4) != checksum(content)) {
            throw new ComponentException(path + " is corrupt or was written by a later release. Start that release, or"
                    + " remove this member's data directory so that it reloads its data from the journal");
        }
        return new Position(in.getLong(), in.getLong(), in.getLong());
    }

    @Override
    public void save(Position position, boolean sync) {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putInt(FORMAT)
                .putLong(position.index())
                .putLong(position.epoch())
                .putLong(position.token());
        out.putInt(checksum(out.array()));
        try {
            if (file == null) {
                file = volume().open(path(), Volume.Mode.CREATE);
                volume().syncDirectory(directory.get());
            }
            file.write(out.flip(), 0);
            if (sync) {
                file.sync();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write " + path() + ": " + failure.getMessage(), failure);
        }
    }

    private static int checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content, 0, BYTES - 4);
        return (int) crc.getValue();
    }

    @Override
    public void close() {
        if (file != null) {
            try (VolumeFile open = file) {
                open.sync();
            } catch (IOException failure) {
                LOG.warn("cannot sync {}: {}", NAME, failure.toString());
            }
            file = null;
        }
    }
}
