package io.kvorum.benchmarks.source;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.benchmarks.recording.RecordingException;
import io.kvorum.benchmarks.recording.RecordingReader;
import io.kvorum.spi.ComponentException;
import io.kvorum.state.etcdfile.InvalidImageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Opens any workload as a recording. */
public final class Recordings {
    private Recordings() {}

    /**
     * Opens a recording, or converts a backup or an archive in the temporary directory. A converted file has no name once it is open,
     * so no copy of the data outlives this process.
     *
     * @param location a file, or the directory or URL of an archive
     * @throws RecordingException if the workload is missing or unusable
     */
    public static RecordingReader open(String location, @Nullable Path archiveKeyFile) throws IOException {
        boolean isArchive = location.contains("://") || Files.isDirectory(Path.of(location));
        if (!isArchive && RecordingReader.isRecording(Path.of(location))) {
            return RecordingReader.open(Path.of(location));
        }
        Path workspace = Files.createTempDirectory("kvorum-workload-");
        Thread cleanup = new Thread(() -> delete(workspace));
        Runtime.getRuntime().addShutdownHook(cleanup);
        try {
            Path converted = workspace.resolve("recording");
            if (isArchive) {
                ArchiveConverter.convert(location, archiveKeyFile, converted);
            } else {
                BackupConverter.convert(Path.of(location), converted);
            }
            return RecordingReader.open(converted);
        } catch (ComponentException | RecordingException unusable) {
            throw new RecordingException(String.valueOf(unusable.getMessage()));
        } catch (InvalidImageException unusable) {
            throw new RecordingException(location + " is neither a recording nor an intact backup: "
                    + unusable.getMessage() + "; copy or save it again");
        } catch (IOException failure) {
            throw new RecordingException("cannot convert " + location + " to a recording in " + workspace.getParent()
                    + ": " + ArchiveException.describe(failure));
        } finally {
            delete(workspace);
            Runtime.getRuntime().removeShutdownHook(cleanup);
        }
    }

    private static void delete(Path workspace) {
        try {
            MoreFiles.deleteRecursively(workspace, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException failure) {
            System.err.println("Cannot delete " + workspace + ", which holds a copy of the data; delete it yourself");
        }
    }
}
