package io.kvorum.benchmarks.source;

import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command-line arguments that name a workload. */
public final class SourceOptions {
    @Parameters(
            index = "0",
            paramLabel = "WORKLOAD",
            description = "A recording, a backup of etcd or Kvorum, or a Kvorum archive.")
    private String location = "";

    @Option(names = "--archive-key-file", paramLabel = "FILE", description = "The key of an encrypted archive.")
    private @Nullable Path archiveKeyFile;

    public RecordingReader open() throws IOException {
        return Recordings.open(location, archiveKeyFile);
    }
}
