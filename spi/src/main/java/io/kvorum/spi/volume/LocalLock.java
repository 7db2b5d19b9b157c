package io.kvorum.spi.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operating system lock. POSIX releases it when the process closes any descriptor of the file, as an embedding application does that
 * copies its data. Four measures make up for that:
 *
 * <ul>
 *   <li>A system property, which all class loaders see, refuses a second user in this process before it opens the file.
 *   <li>On Linux, another process is refused while the process named in the file has that very file open. A crash, a reused process ID
 *       and a copy of the file all fail this test.
 *   <li>For processes that cannot see the holder, a thread takes an exclusive lock again.
 *   <li>Each exclusive holder changes the file's length, so that {@link #requireHeld} notices one that came in between. The process ID
 *       would not do: two containers can have the same.
 * </ul>
 */
final class LocalLock implements VolumeLock {
    /**
     * Windows denies reads of a locked range, so the locked bytes are far behind the process ID. Java must release a byte to lock it again,
     * so a second byte, which earlier releases ignore, covers that moment.
     */
    private static final long LOCKED_BYTE = 1 << 30;

    private static final int LOCKED_BYTES = 2;
    private static final int LENGTH_MIN = 32;
    private static final int LENGTH_MAX = 256;
    private static final long RENEWAL_MILLISECONDS = 1_000;

    private final Path file;
    private final String claim;

    // Guarded by this
    private final List<FileLock> bytes = new ArrayList<>();
    private @Nullable FileChannel channel;
    private @Nullable Thread renewal;

    private volatile @Nullable BasicFileAttributes written;
    private volatile boolean lost;
    private volatile boolean released;

    private LocalLock(Path file, String claim) {
        this.file = file;
        this.claim = claim;
    }

    static LocalLock acquire(Path file, boolean shared) throws IOException {
        String claim = "io.kvorum.lock." + Volume.local().identity(Volumes.parent(file)) + file.getFileName();
        long process = ProcessHandle.current().pid();
        if (System.getProperties().putIfAbsent(claim, "true") != null) {
            throw new VolumeLockedException(file, process);
        }
        LocalLock lock = new LocalLock(file, claim);
        try {
            lock.take(process, shared);
            return lock;
        } catch (IOException | RuntimeException | Error failure) {
            lock.close();
            throw failure;
        }
    }

    private synchronized void take(long process, boolean shared) throws IOException {
        Volume.Mode mode = shared ? Volume.Mode.READ : Volume.Mode.CREATE;
        long holder;
        // The file must be closed for the lookup, because the ID may now be that of a thread of this process.
        try (FileChannel reader = LocalVolume.channel(file, mode)) {
            holder = otherProcessId(reader, process);
        }
        if (holder != 0
                && !ProcessFiles.descriptors(Long.toString(holder), file).isEmpty()) {
            throw new VolumeLockedException(file, holder);
        }
        FileChannel opened = LocalVolume.channel(file, mode);
        channel = opened;
        try {
            FileLock range = opened.tryLock(LOCKED_BYTE, LOCKED_BYTES, shared);
            if (range != null && shared) {
                return;
            }
            if (range != null) {
                range.release();
            }
            if (range == null || !lockEachByte(opened)) {
                throw new VolumeLockedException(file, otherProcessId(opened, process));
            }
        } catch (OverlappingFileLockException claimLost) { // The application has replaced the system properties.
            throw new VolumeLockedException(file, process);
        }
        writeProcessId(opened, process);
        written = Files.readAttributes(file, BasicFileAttributes.class);
        if (LocalVolume.POSIX) {
            Optional<Path> descriptor = ProcessFiles.descriptors("self", file).stream()
                    .filter(ProcessFiles::holdsLock)
                    .findFirst();
            renewal = new Thread(() -> renew(opened, descriptor), "kvorum-file-lock");
            renewal.setDaemon(true);
            renewal.start();
        }
    }

    private boolean lockEachByte(FileChannel opened) throws IOException {
        for (int i = 0; i < LOCKED_BYTES; i++) {
            if (bytes.size() == LOCKED_BYTES) {
                bytes.remove(0).release();
            }
            FileLock next = opened.tryLock(LOCKED_BYTE + i, 1, false);
            if (next == null) {
                return false;
            }
            bytes.add(next);
        }
        return true;
    }

    /** @param descriptor tells whether the lock is intact. Without it, the lock is taken again at each interval */
    private synchronized void renew(FileChannel opened, Optional<Path> descriptor) {
        while (!released && !lost) {
            try {
                if (descriptor.filter(ProcessFiles::holdsLock).isEmpty() && (isTakenOver() || !lockEachByte(opened))) {
                    lost = true;
                }
            } catch (IOException | OverlappingFileLockException unconfirmed) {
                lost = true;
            }
            try {
                wait(RENEWAL_MILLISECONDS);
            } catch (InterruptedException ignored) {
                // Only close() ends the renewal.
            }
        }
    }

    @Override
    public void requireHeld() throws IOException {
        if (isTakenOver()) {
            lost = true;
        }
        if (lost && !released) {
            throw new IOException("another process has locked " + file + ", or has replaced or edited it,");
        }
    }

    /** Uses the path, because an interrupt during a call on the channel would close it. */
    private boolean isTakenOver() {
        BasicFileAttributes own = written;
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return own != null && (now.size() != own.size() || !Objects.equals(now.fileKey(), own.fileKey()));
        } catch (IOException unknown) {
            return false; // Another holder would have created the file.
        }
    }

    /** The ID in the file; 0 if there is none, or if it is this process's, which then names a process in another container. */
    private static long otherProcessId(FileChannel channel, long own) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(LENGTH_MIN);
        channel.read(content, 0);
        String text =
                StandardCharsets.US_ASCII.decode(content.flip()).toString().strip();
        return text.matches("[0-9]{1,18}") && Long.parseLong(text) != own ? Long.parseLong(text) : 0;
    }

    /** Pads the ID with line feeds, which a shell's {@code $(cat FILE)} drops. The length counts down, because a file can shrink on a full disk. */
    private static void writeProcessId(FileChannel channel, long process) throws IOException {
        long before = channel.size();
        int length = before > LENGTH_MIN && before <= LENGTH_MAX ? (int) before - 1 : LENGTH_MAX;
        String line = process + "\n";
        try {
            channel.write(StandardCharsets.US_ASCII.encode(line + "\n".repeat(length - line.length())), 0);
        } catch (IOException failure) {
            // A member must start on a full disk.
            if (!VolumeFullException.isReportedBy(failure)) {
                throw failure;
            }
        }
        channel.truncate(length);
    }

    @Override
    public void close() throws IOException {
        Thread ending;
        synchronized (this) {
            if (released) {
                return;
            }
            released = true;
            ending = renewal;
            notifyAll();
            try (FileChannel unused = channel) {
                bytes.clear();
            } finally {
                System.getProperties().remove(claim);
            }
        }
        try {
            if (ending != null) {
                ending.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
