package io.kvorum.utl.member;

import io.kvorum.cli.Invocation;
import io.kvorum.host.ImageVolumes;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Resolves the names of data directories and snapshots. In the container image, the result is where the server would look. */
public final class DataPaths {
    private DataPaths() {}

    /** Outside the image, a relative name starts in the working directory. */
    public static Path of(Invocation invocation, String name) {
        Path given = invocation.file(name);
        return ImageVolumes.ofThisProcess(invocation.directory())
                .map(volumes -> volumes.resolve(name))
                .orElse(given);
    }

    /**
     * Returns the data directory to create, and warns if it will not outlive the container or may not be used.
     *
     * @param typed empty for the default directory of the member with this name
     * @return absolute in the image, and as typed elsewhere
     */
    public static String toCreate(Invocation invocation, String typed, String memberName) {
        String name = typed.isEmpty() ? memberName + ".etcd" : typed;
        invocation.file(name); // Reports an invalid name.
        return ImageVolumes.ofThisProcess(invocation.directory())
                .map(volumes -> {
                    Path directory = typed.isEmpty() ? volumes.restoreDirectory(memberName) : volumes.resolve(typed);
                    Consumer<String> warnings = warning -> invocation.error().line("Warning: " + warning);
                    volumes.warnIfTemporary(directory, warnings);
                    if (typed.isEmpty()) {
                        volumes.warnOfOtherData(directory, warnings);
                    }
                    return directory.toString();
                })
                .orElse(name);
    }
}
