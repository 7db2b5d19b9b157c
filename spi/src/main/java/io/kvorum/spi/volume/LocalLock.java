package io.kvorum.spi.volume;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An operating system lock. POSIX releases it when the process closes any descriptor of the file, so a second user in this process must not
 * even open the file. A system property, which all class loaders see, refuses that user first.
 */
final class LocalLock implements Closeable {
    /** Windows denies reads of a locked range, so the locked byte is far behind the process ID. */
    private static final long LOCKED_BYTE = 1 << 30;

    private final String claim;
    private @Nullable FileChannel channel;
    private boolean released;

    private LocalLock(String claim) {
        this.claim = claim;
    }

    static LocalLock acquire(Path file, boolean shared) throws IOException {
        String claim = "io.kvorum.lock." + Volume.local().identity(Volumes.parent(file)) + file.getFileName();
        long process = ProcessHandle.current().pid();
        if (System.getProperties().putIfAbsent(claim, "true") != null) {
            throw new VolumeLockedException(file, process);
        }
        LocalLock lock = new LocalLock(claim);
        try {
            FileChannel channel = LocalVolume.channel(file, shared ? Volume.Mode.READ : Volume.Mode.CREATE);
            lock.channel = channel;
            if (channel.tryLock(LOCKED_BYTE, 1, shared) == null) {
                throw new VolumeLockedException(file, readProcessId(channel));
            }
            if (!shared) {
                writeProcessId(channel, process);
            }
            return lock;
        } catch (IOException | RuntimeException failure) {
            lock.close();
            throw failure;
        }
    }

    private static long readProcessId(FileChannel channel) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(32);
        channel.read(content, 0);
        String text =
                StandardCharsets.US_ASCII.decode(content.flip()).toString().strip();
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    private static void writeProcessId(FileChannel channel, long process) throws IOException {
        try {
            channel.truncate(channel.write(StandardCharsets.US_ASCII.encode(process + "\n"), 0));
        } catch (IOException failure) {
            // A member must start on a full disk, and the ID only improves an error message.
            if (!VolumeFullException.isReportedBy(failure)) {
                throw failure;
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            if (!released) {
                released = true;
                System.getProperties().remove(claim);
            }
        }
    }
}
