package io.kvorum.wal.chronicle;

import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import io.kvorum.wal.chronicle.record.RecordFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** File {@code FORMAT}: one line with the version of the layout and a number that tells this log from all others. */
final class LogIdentity {
    private static final String FILE = "FORMAT";
    private static final Pattern LINE = Pattern.compile("kvorum-wal-chronicle (\\d+) ([0-9a-f]{16})\n");

    private LogIdentity() {}

    /** Reads the log's identity, or gives a new log one. */
    static long of(Path directory, Volume files, LongSupplier newIdentity) throws IOException {
        Path file = directory.resolve(FILE);
        if (files.exists(file)) {
            return parse(file, new String(Volumes.read(files, file), StandardCharsets.ISO_8859_1));
        }
        for (String name : files.list(directory)) {
            if (SegmentLayout.number(name).isPresent()) {
                throw new WalCorruptionException("file " + file + " is missing although the log has segments", null);
            }
        }
        long identity = newIdentity.getAsLong();
        String line = "kvorum-wal-chronicle " + RecordFormat.VERSION + " "
                + HexFormat.of().toHexDigits(identity) + "\n";
        Volumes.replace(files, file, line.getBytes(StandardCharsets.ISO_8859_1));
        return identity;
    }

    private static long parse(Path file, String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            throw new WalCorruptionException("file " + file + " is damaged at position 0", null);
        }
        if (!line.group(1).equals(String.valueOf(RecordFormat.VERSION))) {
            throw new NewerDataException("the log in " + file.getParent() + " has format " + line.group(1));
        }
        return Long.parseUnsignedLong(line.group(2), 16);
    }
}
