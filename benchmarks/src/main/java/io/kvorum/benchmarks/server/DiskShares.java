package io.kvorum.benchmarks.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The disk space of a Kvorum server's plug-ins, or of etcd's database and log, for all members together.
 *
 * @param logBytes of the write-ahead log, and of a log that the consensus plug-in keeps itself
 */
public record DiskShares(long storageBytes, long logBytes) {
    public static DiskShares of(MeasuredServer server) {
        long storage = 0;
        long log = 0;
        for (MeasuredMember member : server.members()) {
            Path files = lastFlag(member.command(), "--data-dir=")
                    .orElse(server.directory())
                    .resolve("member");
            storage += bytes(files.resolve("storage"), files.resolve("snap"));
            log += bytes(
                    lastFlag(member.command(), "--wal-dir=").orElse(files.resolve("wal")), files.resolve("consensus"));
        }
        return new DiskShares(storage, log);
    }

    private static Optional<Path> lastFlag(List<String> command, String flag) {
        return command.stream()
                .filter(word -> word.startsWith(flag))
                .reduce((earlier, later) -> later)
                .filter(word -> !word.equals(flag))
                .map(word -> Path.of(word.substring(flag.length())));
    }

    private static long bytes(Path... directories) {
        return Stream.of(directories)
                .filter(Files::isDirectory)
                .mapToLong(DiskUsage::bytes)
                .sum();
    }
}
