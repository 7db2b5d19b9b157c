package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.StringJoiner;

/** A small file system of a given kind in a file; needs its program and the right to mount it. */
final class LoopDisk implements AutoCloseable {
    /** The smallest that all kinds accept. */
    private static final long BYTES = 320L << 20;

    private static final String OVERLAY = "overlay-on-";

    private final Path root;
    private int ballasts;

    private LoopDisk(Path root) {
        this.root = root;
    }

    /**
     * Makes and mounts one below a directory; the calling test is skipped, with the reason, where that cannot be done.
     *
     * @param kind a type that {@code mkfs} creates, or such a type after {@code overlay-on-}
     */
    static LoopDisk mount(Path below, String kind, String options) throws Exception {
        if (kind.startsWith(OVERLAY)) {
            // The overlay keeps its upper file system alive after that is unmounted.
            try (LoopDisk upper = mount(below, kind.substring(OVERLAY.length()), options)) {
                return upper.overlay(Files.createDirectory(below.resolve(kind)));
            }
        }
        Path image = below.resolve(kind + ".image");
        Path root = Files.createDirectory(below.resolve(kind));
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        assumeTrue(run("mkfs." + kind, "-q", image.toString()), "no mkfs." + kind);
        assumeTrue(
                run("mount", "-o", "loop" + options, image.toString(), root.toString()),
                "not permitted to mount " + kind);
        return new LoopDisk(root);
    }

    private LoopDisk overlay(Path at) throws IOException {
        StringJoiner layers = new StringJoiner(",");
        for (String layer : List.of("lowerdir", "upperdir", "workdir")) {
            layers.add(layer + "=" + Files.createDirectory(root.resolve(layer)));
        }
        assumeTrue(
                run("mount", "-t", "overlay", "-o", layers.toString(), "overlay", at.toString()),
                "not permitted to mount overlayfs");
        return new LoopDisk(at);
    }

    Path root() {
        return root;
    }

    /** Takes all space that is left, to the last byte that anybody gets. */
    void fill() throws IOException {
        for (int mebibytes = 128; mebibytes > 0; ) {
            Path ballast = ballast();
            if (!run("fallocate", "-l", mebibytes + "M", ballast.toString())) {
                mebibytes /= 2;
            }
        }
        for (int size : new int[] {1 << 12, 1}) {
            Path ballast = ballast();
            try (FileChannel channel = FileChannel.open(
                    ballast, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                ByteBuffer block = ByteBuffer.allocateDirect(size);
                while (true) {
                    channel.write(block.clear());
                }
            } catch (IOException full) {
                // that is what is wanted
            }
        }
        run("sync", "-f", root.toString());
    }

    private Path ballast() {
        return root.resolve("ballast-" + ballasts++);
    }

    void makeRoom() throws IOException {
        for (int i = 0; i < ballasts; i++) {
            Files.deleteIfExists(root.resolve("ballast-" + i));
        }
        run("sync", "-f", root.toString());
    }

    static boolean run(String... command) throws IOException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException noSuchProgram) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
    }

    @Override
    public void close() throws IOException {
        // Chronicle gives its mappings back in the background; the folder itself is free at once
        assertThat(run("umount", "--lazy", root.toString())).isTrue();
    }
}
