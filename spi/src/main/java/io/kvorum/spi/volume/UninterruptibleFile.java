package io.kvorum.spi.volume;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads through {@link RandomAccessFile}s, which an interrupt does not close. Each serves one thread at a time. */
final class UninterruptibleFile implements VolumeFile {
    private static final int HANDLES = 8;

    /** Reads within 64 KiB use the same handle, so sequential reads need no seek. */
    private static final int STRIPE_SHIFT = 16;

    private final List<RandomAccessFile> handles = new ArrayList<>();

    /** Each handle's file pointer, or -1 if unknown. Guarded by that handle. */
    private final long[] pointers = new long[HANDLES];

    UninterruptibleFile(Path file) throws IOException {
        try {
            while (handles.size() < HANDLES) {
                handles.add(new RandomAccessFile(file.toFile(), "r"));
            }
        } catch (IOException failure) {
            close();
            throw Files.notExists(file) ? new NoSuchFileException(file.toString()) : failure;
        }
    }

    @Override
    public long length() throws IOException {
        return handles.get(0).length();
    }

    @Override
    public boolean read(ByteBuffer target, long position) throws IOException {
        int stripe = (int) (position >>> STRIPE_SHIFT) % HANDLES;
        long end = position + target.remaining();
        int offset = target.arrayOffset();
        RandomAccessFile handle = handles.get(stripe);
        synchronized (handle) {
            if (pointers[stripe] != position) {
                handle.seek(position);
            }
            pointers[stripe] = -1;
            while (target.hasRemaining()) {
                int count = handle.read(target.array(), offset + target.position(), target.remaining());
                if (count < 0) {
                    return false;
                }
                target.position(target.position() + count);
            }
            pointers[stripe] = end;
            return true;
        }
    }

    @Override
    public void write(ByteBuffer source, long position) {
        throw new NonWritableChannelException();
    }

    @Override
    public void truncate(long length) {
        throw new NonWritableChannelException();
    }

    @Override
    public void sync() throws IOException {
        handles.get(0).getFD().sync();
    }

    @Override
    public void close() throws IOException {
        for (RandomAccessFile handle : handles) {
            synchronized (handle) {
                handle.close();
            }
        }
    }
}
