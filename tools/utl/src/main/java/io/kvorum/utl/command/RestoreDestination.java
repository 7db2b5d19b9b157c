package io.kvorum.utl.command;

import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.server.offline.OutputDirectory;
import io.kvorum.utl.member.DataPaths;
import java.util.ArrayList;
import java.util.List;

/**
 * The member that a restore creates, as etcdutl's flags describe it.
 *
 * @param directory as the user typed it; absolute in the container image
 * @param settings of the server for that member
 */
public record RestoreDestination(String directory, List<String> settings) {
    private static final List<String> MEMBER_FLAGS =
            List.of("name", "initial-cluster", "initial-cluster-token", "initial-advertise-peer-urls");

    public static Flag[] flags() {
        return new Flag[] {
            Flag.string("data-dir", "data directory to create; defaults to <name>.etcd"),
            Flag.string("wal-dir", "directory for the write-ahead log, if it is to be outside the data directory"),
            Flag.string("name", "default", "name of the new member"),
            Flag.string(
                    "initial-cluster",
                    "default=http://localhost:2380",
                    "members of the new cluster, as comma-separated name=URL pairs"),
            Flag.string(
                    "initial-cluster-token",
                    "etcd-cluster",
                    "token that distinguishes the new cluster from other clusters"),
            Flag.string(
                    "initial-advertise-peer-urls", "http://localhost:2380", "peer URLs that the new member advertises")
        };
    }

    /**
     * Reads the flags.
     *
     * @throws Failure if the data directory or that of the write-ahead log is not empty
     */
    public static RestoreDestination of(CommandLine line, Invocation invocation) {
        String directory = DataPaths.toCreate(invocation, line.text("data-dir"), line.text("name"));
        requireNew(directory, line.text("wal-dir"), invocation);
        return new RestoreDestination(directory, settings(line, invocation, directory));
    }

    private static void requireNew(String directory, String log, Invocation invocation) {
        OutputDirectory.DATA.obstacleIn(invocation.file(directory)).ifPresent(obstacle -> {
            throw new Failure(
                    Failure.ERROR, "data-dir \"" + directory + "\" not empty or could not be read: " + obstacle);
        });
        if (!log.isEmpty()) {
            OutputDirectory.LOG.obstacleIn(DataPaths.of(invocation, log)).ifPresent(obstacle -> {
                throw new Failure(Failure.ERROR, "wal-dir \"" + log + "\" exists: " + obstacle);
            });
        }
    }

    private static List<String> settings(CommandLine line, Invocation invocation, String directory) {
        List<String> settings = new ArrayList<>();
        settings.add("--data-dir=" + invocation.file(directory));
        if (!line.text("wal-dir").isEmpty()) {
            settings.add("--wal-dir=" + DataPaths.of(invocation, line.text("wal-dir")));
        }
        for (String flag : MEMBER_FLAGS) {
            settings.add("--" + flag + "=" + line.text(flag));
        }
        return settings;
    }
}
