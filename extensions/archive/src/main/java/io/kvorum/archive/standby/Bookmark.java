package io.kvorum.archive.standby;

import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a standby continues reading after a restart. The storage is durable at least up to here.
 *
 * <p>The file has one line: the format (1), the timeline's ID, and the position's index, term, revision and time.
 */
record Bookmark(String timeline, ExportPosition position) {
    private static final String FILE = "bookmark";
    private static final Pattern LINE = Pattern.compile("1 (\\S+) (\\d{1,18}) (\\d{1,18}) (\\d{1,18}) (\\d{1,18})\n");

    /** Empty if the file is missing or unusable. The standby then starts from a base snapshot. */
    static Optional<Bookmark> read(Volume volume, Path directory) throws IOException {
        Matcher line;
        try {
            line = LINE.matcher(new String(Volumes.read(volume, directory.resolve(FILE)), StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
        return line.matches()
                ? Optional.of(new Bookmark(
                        line.group(1),
                        new ExportPosition(number(line, 2), number(line, 3), number(line, 4), number(line, 5))))
                : Optional.empty();
    }

    private static long number(Matcher line, int group) {
        return Long.parseLong(line.group(group));
    }

    void write(Volume volume, Path directory) throws IOException {
        String line = "1 " + timeline + " " + position.index() + " " + position.term() + " " + position.revision() + " "
                + position.wallMilliseconds() + "\n";
        Volumes.replace(volume, directory.resolve(FILE), line.getBytes(StandardCharsets.US_ASCII));
    }
}
