package io.kvorum.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    /** Uses {@code du}, because the length of a log file overstates its content. */
    static long bytes(Path... directories) {
        long kibibytes = 0;
        for (Path directory : Stream.of(directories).filter(Files::isDirectory).toList()) {
            try {
                // The exit status is ignored: du reports an error if files are deleted during the scan.
                String output = ProgramRun.of(List.of("du", "-sk", directory.toString()))
                        .output();
                kibibytes += Long.parseLong(
                        output.substring(output.lastIndexOf('\n') + 1).split("\\s", 2)[0]);
            } catch (IOException | NumberFormatException unknown) {
                throw new IllegalStateException("du does not count " + directory, unknown);
            }
        }
        return kibibytes * 1024;
    }
}
