package io.kvorum.server.earlier;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A data directory among the test data, packed. Its files are mostly zeros, which take no space when they are unpacked. */
public final class PackedDirectory {
    private static final int PIECE_BYTES = 1 << 16;

    private PackedDirectory() {}

    public static void unpack(InputStream packed, Path directory) throws IOException {
        try (ZipInputStream entries = new ZipInputStream(packed)) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.createDirectories(path.getParent());
                    unpackFile(entries, path);
                }
            }
        }
    }

    private static void unpackFile(InputStream content, Path file) throws IOException {
        byte[] zeros = new byte[PIECE_BYTES];
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long size = 0;
            for (byte[] piece = content.readNBytes(PIECE_BYTES);
                    piece.length > 0;
                    piece = content.readNBytes(PIECE_BYTES)) {
                boolean last = piece.length < PIECE_BYTES;
                if (last || !java.util.Arrays.equals(piece, zeros)) {
                    channel.write(ByteBuffer.wrap(piece), size);
                }
                size += piece.length;
            }
            if (size > 0 && channel.size() < size) {
                channel.write(ByteBuffer.allocate(1), size - 1);
            }
        }
    }
}
