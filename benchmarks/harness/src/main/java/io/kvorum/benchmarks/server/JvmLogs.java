package io.kvorum.benchmarks.server;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The logs of collections and safepoints of a Kvorum server, one file for each of its processes. */
public final class JvmLogs implements Closeable {
    private static final Pattern SAFEPOINT = Pattern.compile("Safepoint .*Total: (\\d+) ns");

    /** Not the user's directory: its path may contain spaces, and the launcher splits JVM options at spaces. */
    private final Path directory;

    private final Map<Path, Integer> readLengths = new HashMap<>();

    public JvmLogs() throws IOException {
        directory = Files.createTempDirectory("kvorum-jvm-logs-");
    }

    /** Returns the command with the option that writes these logs. */
    public ServerCommand enable(ServerCommand command) {
        Path file = directory.resolve(command.name().replaceAll("[^\\w.-]", "-") + "-jvm-%p.log");
        return command.withJavaOptions("-Xlog:gc,safepoint:file=" + file + "::filecount=0");
    }

    /** The longest time in which a JVM stopped all threads since the previous call, in milliseconds; NaN if the server is not Kvorum. */
    public double takeLongestPause() throws IOException {
        double longest = 0;
        for (Path file : files()) {
            String log = Files.readString(file);
            longest = SAFEPOINT
                    .matcher(log.substring(readLengths.getOrDefault(file, 0)))
                    .results()
                    .mapToDouble(pause -> Long.parseLong(pause.group(1)) / 1e6)
                    .reduce(longest, Math::max);
            readLengths.put(file, log.lastIndexOf('\n') + 1);
        }
        return readLengths.isEmpty() ? Double.NaN : longest;
    }

    public void moveTo(Path output) throws IOException {
        for (Path file : files()) {
            Files.move(file, output.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Override
    public void close() throws IOException {
        MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
