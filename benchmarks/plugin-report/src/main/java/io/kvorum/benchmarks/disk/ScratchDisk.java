package io.kvorum.benchmarks.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A new, mounted file system that can be filled to the last page. */
public class ScratchDisk implements AutoCloseable {
    private static final int BLOCK_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4096;

    final Mounts mounts;
    final Path image;
    private final Path root;
    private final String type;
    private final String options;

    /**
     * Creates the directory and mounts a file system there, visible to other processes.
     *
     * @param type {@code tmpfs}, or a type that {@code mkfs} creates in an image file beside the directory
     */
    protected ScratchDisk(Path root, String type, int mebibytes) throws IOException {
        this(
                Mounts.INHERITED,
                root,
                type,
                mebibytes,
                type.equals("tmpfs") ? "mode=0700,size=" + mebibytes + "m" : "loop");
    }

    ScratchDisk(Mounts mounts, Path root, String type, int mebibytes, String options) throws IOException {
        this.mounts = mounts;
        this.root = root;
        this.type = type;
        this.options = options;
        image = root.resolveSibling(root.getFileName() + "." + type);
        mounts.run("mkdir", "-p", root);
        if (!type.equals("tmpfs")) {
            mounts.run("truncate", "--size=" + mebibytes + "M", image);
            mounts.run("mkfs." + type, "-q", image);
        }
        mount();
    }

    final void mount() throws IOException {
        mounts.run("mount", "-t", type, "-o", options, image, root);
    }

    public final Path root() {
        return root;
    }

    public final long freeBytes() {
        return mounts.fromOutside(root).toFile().getUsableSpace();
    }

    /** Grows a ballast file to this size, or until the disk is full. */
    public final void occupy(long bytes) {
        for (int size = BLOCK_BYTES; size >= PAGE_BYTES; size /= 2) {
            occupy(bytes, size);
        }
    }

    /** Appends blocks of one size. Returns false if the file system has refused one. */
    private boolean occupy(long bytes, int blockBytes) {
        byte[] block = new byte[blockBytes];
        try (RandomAccessFile file = new RandomAccessFile(ballast().toFile(), "rw")) {
            file.seek(file.length());
            while (file.length() + blockBytes <= bytes && freeBytes() >= blockBytes) {
                file.write(block);
            }
            return true;
        } catch (IOException full) {
            // Another process took the last bytes, or XFS needs some of them for the write's metadata.
            return false;
        }
    }

    /** Occupies all space, including what other processes release meanwhile. */
    public final void fill() {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (freeBytes() >= PAGE_BYTES) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException("cannot fill " + root + ": " + freeBytes() + " bytes remain free");
            }
            occupy(Long.MAX_VALUE);
            if (!occupy(Long.MAX_VALUE, PAGE_BYTES)) {
                return;
            }
        }
    }

    /** Releases the occupied space. */
    public final void makeRoom() {
        try {
            Files.deleteIfExists(ballast());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private Path ballast() {
        return mounts.fromOutside(root.resolve("ballast"));
    }

    /** Unmounts the file system, which must no longer be in use. */
    @Override
    public final void close() {
        try {
            mounts.run("umount", root);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
