package io.kvorum.server.directory;

import io.kvorum.formats.DirectoryKeys;
import io.kvorum.formats.DiskSpace;
import io.kvorum.formats.PrivateFiles;
import io.kvorum.state.mvcc.CheckpointFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * A file with a checkpoint of the key index, or of the exporters' positions. The next checkpoint is written to a draft
 * file in the same directory.
 */
final class IndexFile implements CheckpointFile {
    /** The file is synced in pieces of this size, so that a sync of the log never waits for the whole file. */
    private static final int PIECE_BYTES = 4 << 20;

    private final Path file;
    private final Path draft;
    private final long reserveBytes;
    private final DirectoryKeys location;

    /** @param reserveBytes disk space to leave free for the log and the storage, which cannot work without it */
    IndexFile(Path file, long reserveBytes, DirectoryKeys location) {
        this.location = location;
        this.file = file;
        this.draft = file.resolveSibling(file.getFileName() + ".draft");
        this.reserveBytes = reserveBytes;
    }

    @Override
    public long size() throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    @Override
    public InputStream read() throws IOException {
        return Files.newInputStream(file);
    }

    @Override
    public OutputStream appendToDraft() throws IOException {
        location.requireUnchanged();
        return new Pieces(PrivateFiles.open(draft, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    /** The directory is not synced: after a crash, either the old or the new checkpoint is usable. */
    @Override
    public void commitDraft() throws IOException {
        location.requireUnchanged();
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void deleteDraft() throws IOException {
        location.requireUnchanged();
        Files.deleteIfExists(draft);
    }

    @Override
    public void delete() throws IOException {
        location.requireUnchanged();
        Files.deleteIfExists(file);
    }

    private final class Pieces extends OutputStream {
        private final FileChannel channel;
        private long unsynced;

        Pieces(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single});
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            if (unsynced == 0 && DiskSpace.usableBytes(draft) < reserveBytes) {
                throw new IOException("less than " + (reserveBytes >> 20) + " MiB of disk space is free for " + draft);
            }
            ByteBuffer bytes = ByteBuffer.wrap(source, offset, length);
            while (bytes.hasRemaining()) {
                unsynced += channel.write(bytes);
            }
            if (unsynced >= PIECE_BYTES) {
                channel.force(false);
                unsynced = 0;
            }
        }

        @Override
        public void close() throws IOException {
            try (channel) {
                channel.force(false);
            }
        }
    }
}
