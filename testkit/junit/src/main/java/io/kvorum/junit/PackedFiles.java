package io.kvorum.junit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/**
 * The files in a jar below a folder, read through memory: the JDK's reader takes several system calls for each file, which was a third
 * of a server's first start. Any thread.
 */
final class PackedFiles {
    private static final int END_OF_DIRECTORY = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int HEADER_BYTES = 46;
    private static final int LOCAL_HEADER_BYTES = 30;
    private static final int STORED = 0;

    private final ByteBuffer jar;
    private final Map<String, List<Packed>> files = new HashMap<>();

    /**
     * A file in the jar.
     *
     * @param library the folder above it, one for each library
     * @param path within that
     */
    record Packed(String library, String path, int method, int packedBytes, int bytes, int header) {}

    /** @param root of the folders that have one library each; ends with a slash */
    PackedFiles(Path file, String root) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            jar = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()).order(ByteOrder.LITTLE_ENDIAN);
        }
        int end = jar.limit() - END_BYTES;
        while (end >= 0 && jar.getInt(end) != END_OF_DIRECTORY) {
            end--;
        }
        if (end < 0) {
            throw new ZipException(file + " is not a jar file");
        }
        int header = jar.getInt(end + 16);
        while (header < end && jar.getInt(header) != END_OF_DIRECTORY) {
            String name = text(header + HEADER_BYTES, jar.getShort(header + 28));
            if (name.startsWith(root) && !name.endsWith("/")) {
                add(name.substring(root.length()), header);
            }
            header += HEADER_BYTES
                    + jar.getShort(header + 28)
                    + Short.toUnsignedInt(jar.getShort(header + 30))
                    + Short.toUnsignedInt(jar.getShort(header + 32));
        }
    }

    private void add(String name, int header) {
        int slash = name.indexOf('/');
        String path = name.substring(slash + 1);
        files.computeIfAbsent(path, absent -> new ArrayList<>(1))
                .add(new Packed(
                        name.substring(0, slash),
                        path,
                        jar.getShort(header + 10),
                        jar.getInt(header + 20),
                        jar.getInt(header + 24),
                        jar.getInt(header + 42)));
    }

    private String text(int from, int length) {
        byte[] bytes = new byte[length];
        jar.get(from, bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Those of all libraries that have this path. */
    List<Packed> find(String path) {
        return files.getOrDefault(path, List.of());
    }

    byte[] read(Packed file) throws IOException {
        int names = jar.getShort(file.header() + 26) + jar.getShort(file.header() + 28);
        ByteBuffer packed = jar.slice(file.header() + LOCAL_HEADER_BYTES + names, file.packedBytes());
        byte[] content = new byte[file.bytes()];
        if (file.method() == STORED) {
            packed.get(content);
            return content;
        }
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(packed);
            int read = 0;
            while (read < content.length) {
                int more = inflater.inflate(content, read, content.length - read);
                if (more == 0) {
                    throw new ZipException(file.path() + " is damaged");
                }
                read += more;
            }
            return content;
        } catch (DataFormatException damaged) {
            throw new IOException(file.path() + " is damaged", damaged);
        } finally {
            inflater.end();
        }
    }
}
