package io.kvorum.server.directory;

import io.kvorum.formats.PrivateFiles;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The lock that keeps a second process out of a data directory. The file holds the process id of the owner; the operating
 * system gives the lock back when the process ends, however it ends.
 *
 * <p>It also does so when this process closes the file, whoever had opened it once more. So a second node of this process does
 * not get as far as the file: a claim among the JVM's system properties keeps it out, which is seen across class loaders.
 */
final class DirectoryLock implements AutoCloseable {
    private static final String CLAIM = "io.kvorum.directory.open.";

    private final String claim;
    private final FileChannel channel;
    private boolean released;

    private DirectoryLock(String claim, FileChannel channel) {
        this.claim = claim;
        this.channel = channel;
    }

    /**
     * @param directory as its user calls it
     * @param file whose own directory nobody else of this process may have locked
     */
    static DirectoryLock take(Path directory, Path file) throws IOException {
        return take(directory, file, true);
    }

    /**
     * Keeps others out for somebody who reads, without a change of the file: others who read are let in.
     *
     * @param file that is there
     */
    static DirectoryLock share(Path directory, Path file) throws IOException {
        return take(directory, file, false);
    }

    private static DirectoryLock take(Path directory, Path file, boolean writes) throws IOException {
        String claim = CLAIM + identity(file.toAbsolutePath().getParent());
        long process = ProcessHandle.current().pid();
        if (System.getProperties().putIfAbsent(claim, "true") != null) {
            throw inUse(directory, "process " + process);
        }
        FileChannel channel = null;
        try {
            channel = writes
                    ? PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    : FileChannel.open(file, StandardOpenOption.READ);
            if (channel.tryLock(0, Long.MAX_VALUE, !writes) == null) {
                throw inUse(directory, holder(file));
            }
            if (writes) {
                channel.truncate(0);
                channel.write(ByteBuffer.wrap((process + "\n").getBytes(StandardCharsets.US_ASCII)), 0);
            }
            return new DirectoryLock(claim, channel);
        } catch (IOException | RuntimeException failure) {
            System.getProperties().remove(claim);
            if (channel != null) {
                channel.close();
            }
            throw failure;
        }
    }

    /** The directory itself, whatever path leads to it. */
    private static String identity(Path directory) throws IOException {
        Object key = Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
        return key == null ? directory.toRealPath().toString() : key.toString();
    }

    private static ComponentException inUse(Path directory, String holder) {
        return new DirectoryInUseException("data directory " + directory + " is in use by " + holder
                + "; stop it first, or choose another directory with --data-dir");
    }

    private static String holder(Path file) throws IOException {
        String process = MemberPlaces.textOf(file).orElse("").strip();
        // One that only reads leaves the number of whoever was there before.
        return process.matches("\\d{1,18}")
                        && ProcessHandle.of(Long.parseLong(process)).isPresent()
                ? ProcessName.of(Long.parseLong(process))
                : "another process";
    }

    /** May be repeated. */
    @Override
    public void close() {
        if (released) {
            return;
        }
        released = true;
        try {
            channel.close();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot release the lock on the data directory", failure);
        } finally {
            System.getProperties().remove(claim);
        }
    }
}
