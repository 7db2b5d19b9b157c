package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.state.mvcc.CheckpointFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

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
    private final Volume volume;

    /** @param reserveBytes disk space to leave free for the log and the storage, which cannot work without it */
    IndexFile(Path file, long reserveBytes, Volume volume) {
        this.volume = volume;
        this.file = file;
        this.draft = file.resolveSibling(file.getFileName() + ".draft");
        this.reserveBytes = reserveBytes;
    }

    @Override
    public long size() throws IOException {
        if (!volume.exists(file)) {
            return 0;
        }
        try (VolumeFile opened = volume.open(file, Volume.Mode.READ)) {
            return opened.length();
        }
    }

    @Override
    public InputStream read() throws IOException {
        return new Input(volume.open(file, Volume.Mode.READ));
    }

    @Override
    public Content open() throws IOException {
        return new OpenFile(size(), volume.open(file, Volume.Mode.READ));
    }

    @Override
    public OutputStream appendToDraft() throws IOException {
        return new Pieces(volume.open(draft, Volume.Mode.CREATE));
    }

    /** The directory is not synced: after a crash, either the old or the new checkpoint is usable. */
    @Override
    public void commitDraft() throws IOException {
        volume.rename(draft, file);
    }

    @Override
    public void deleteDraft() throws IOException {
        volume.delete(draft);
    }

    @Override
    public void delete() throws IOException {
        volume.delete(file);
    }

    private record OpenFile(long size, VolumeFile input) implements Content {
        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            int count = (int) Math.min(target.remaining(), size - position);
            if (!input.read(target.slice(target.position(), count), position)) {
                throw new EOFException("the checkpoint of the key index was truncated");
            }
            target.position(target.position() + count);
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }

    private static final class Input extends InputStream {
        private final VolumeFile input;
        private long position;

        Input(VolumeFile input) {
            this.input = input;
        }

        @Override
        public int read() throws IOException {
            byte[] single = new byte[1];
            return read(single) < 0 ? -1 : single[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            ByteBuffer bytes = ByteBuffer.wrap(target, offset, length);
            boolean filled = input.read(bytes, position);
            int count = bytes.position() - offset;
            position += count;
            return filled || count > 0 ? count : -1;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }

    private final class Pieces extends OutputStream {
        private final VolumeFile output;
        private long unsynced;

        Pieces(VolumeFile output) {
            this.output = output;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single});
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            if (unsynced == 0 && volume.usableBytes(draft) < reserveBytes) {
                throw new IOException("less than " + (reserveBytes >> 20) + " MiB of disk space is free for " + draft);
            }
            output.write(ByteBuffer.wrap(source, offset, length), output.length());
            unsynced += length;
            if (unsynced >= PIECE_BYTES) {
                output.sync();
                unsynced = 0;
            }
        }

        @Override
        public void close() throws IOException {
            try (output) {
                output.sync();
            }
        }
    }
}
