package io.kvorum.utl.migrate;

import com.google.protobuf.ByteString;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads etcd's write-ahead log files. Each record is a length, whose highest byte holds the number of padding bytes, followed by a message
 * with the type, checksum and data.
 */
final class EtcdLogFiles {
    static final int METADATA = 1;
    static final int ENTRY = 2;
    static final int HARD_STATE = 3;
    static final int CHECKSUM = 4;
    static final int SNAPSHOT = 5;

    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-[0-9a-f]{16}\\.wal");
    private static final int SECTOR = 512;
    private static final int PADDING_SHIFT = 56;
    private static final int BUFFER_BYTES = 1 << 16;

    private final EtcdDirectoryLock lock;
    private final LogChecksum checksum = new LogChecksum();
    private boolean begun;

    /** Receives the records in order. */
    @FunctionalInterface
    interface Taker {
        void record(int type, ByteString data) throws IOException;
    }

    /** For one pass over the log. */
    EtcdLogFiles(EtcdDirectoryLock lock) {
        this.lock = lock;
    }

    /** The log files in a directory, oldest first. */
    static List<Path> list(Path directory) throws IOException {
        if (!Volume.local().isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(
                            file -> NAME.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /**
     * Reads all complete records. A torn last record, as a crash leaves it, does not count as damage.
     *
     * @throws ComponentException if there is other damage, or a file is missing
     */
    void read(Taker taker) throws IOException {
        List<Path> files = lock.logFiles();
        for (int i = 0; i < files.size(); i++) {
            if (i > 0 && number(files.get(i)) != number(files.get(i - 1)) + 1) {
                throw new ComponentException("a file of etcd's log is missing between " + files.get(i - 1) + " and "
                        + files.get(i).getFileName() + ". Migrate another member, or restore a snapshot");
            }
            read(files.get(i), i == files.size() - 1, taker);
        }
    }

    private static long number(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseUnsignedLong(name.group(1), 16) : 0;
    }

    private void read(Path file, boolean isLast, Taker taker) throws IOException {
        long size = Files.size(file);
        long position = 0;
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(lock.open(file), BUFFER_BYTES))) {
            while (position + Long.BYTES <= size) {
                long word = Long.reverseBytes(in.readLong());
                if (word == 0) {
                    return; // Space that is not written yet.
                }
                long length = word & (1L << PADDING_SHIFT) - 1;
                int padding = word < 0 ? (int) (word >>> PADDING_SHIFT) & 7 : 0;
                long end = position + Long.BYTES + length + padding;
                if (length > Integer.MAX_VALUE - padding || end > size) {
                    requireTorn(isLast, file, position);
                    return;
                }
                byte[] bytes = in.readNBytes((int) length + padding);
                if (!take(ByteString.copyFrom(bytes, 0, (int) length), taker)) {
                    requireTorn(isLast && isTorn(bytes, position + Long.BYTES), file, position);
                    return;
                }
                position = end;
            }
        }
    }

    private static void requireTorn(boolean isTorn, Path file, long position) {
        if (!isTorn) {
            throw new ComponentException("etcd's log is damaged: file " + file + ", position " + position
                    + ". Migrate another member, or restore a snapshot");
        }
    }

    /** Passes a record on; returns false if it is corrupt. */
    private boolean take(ByteString record, Taker taker) throws IOException {
        Fields fields;
        try {
            fields = Fields.parse(record);
        } catch (IOException noMessage) {
            return false;
        }
        int type = (int) fields.number(1);
        int written = (int) fields.number(2);
        ByteString data = fields.bytes(3);
        if (type == CHECKSUM) {
            if (begun && checksum.value() != written) {
                return false;
            }
            checksum.set(written);
            begun = true;
            return true;
        }
        int before = checksum.value();
        checksum.add(data.toByteArray());
        if (checksum.value() != written) {
            checksum.set(before);
            return false;
        }
        taker.record(type, data);
        return true;
    }

    /** Whether a sector of the record is all zeros, which means that it never reached the disk. */
    private static boolean isTorn(byte[] record, long position) {
        int from = 0;
        while (from < record.length) {
            int to = (int) Math.min(record.length, from + SECTOR - (position + from) % SECTOR);
            boolean empty = true;
            for (int i = from; i < to && empty; i++) {
                empty = record[i] == 0;
            }
            if (empty) {
                return true;
            }
            from = to;
        }
        return false;
    }

    /** Builds the content of a log's first file. */
    static final class Builder {
        private final LogChecksum checksum = new LogChecksum();
        private final java.io.ByteArrayOutputStream file = new java.io.ByteArrayOutputStream();

        Builder() {
            frame(new Fields.Builder().number(1, CHECKSUM).number(2, 0).build());
        }

        Builder add(int type, byte[] data) {
            checksum.add(data);
            frame(new Fields.Builder()
                    .number(1, type)
                    .number(2, Integer.toUnsignedLong(checksum.value()))
                    .bytes(3, data)
                    .build());
            return this;
        }

        private void frame(byte[] record) {
            int padding = -record.length & 7;
            long word = record.length | (padding == 0 ? 0 : (long) (0x80 | padding) << PADDING_SHIFT);
            byte[] length = ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(word)
                    .array();
            file.writeBytes(length);
            file.writeBytes(record);
            file.writeBytes(new byte[padding]);
        }

        byte[] build() {
            return file.toByteArray();
        }
    }
}
