package io.kvorum.benchmarks.server;

import java.nio.file.Files;
import java.nio.file.Path;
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
            Path files = ServerCommand.lastPath(member.command(), "--data-dir=")
                    .orElse(server.directory())
                    .resolve("member");
            storage += bytes(files.resolve("storage"), files.resolve("snap"));
            log += bytes(
                    ServerCommand.lastPath(member.command(), "--wal-dir=").orElse(files.resolve("wal")),
                    files.resolve("consensus"));
        }
        return new DiskShares(storage, log);
    }

    private static long bytes(Path... directories) {
        return Stream.of(directories)
                .filter(Files::isDirectory)
                .mapToLong(DiskUsage::bytes)
                .sum();
    }
}
