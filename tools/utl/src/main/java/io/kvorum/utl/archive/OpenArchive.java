package io.kvorum.utl.archive;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchiveKey;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.Timeline;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.archive.store.ObjectStores;
import io.kvorum.ctl.cli.Action;
import io.kvorum.ctl.cli.CommandLine;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.ctl.text.TypedTime;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.spi.ComponentException;
import io.kvorum.utl.command.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What every archive command starts with.
 *
 * @param all the archive's timelines, oldest first
 */
record OpenArchive(Archive archive, List<Inventory> all, CommandLine line, Invocation invocation) {
    static final String KEY_FILE = "archive-key-file";
    static final String TIMELINE = "timeline";

    interface Task {
        void run(OpenArchive archive) throws IOException;
    }

    static Action action(Task task) {
        return new Work((line, invocation) -> {
            Failure.require(
                    line.words().size() == 1,
                    "archive " + line.command().name() + " expects one argument, the archive's URL or directory");
            String typed = line.words().get(0);
            String location =
                    ObjectStores.isUrl(typed) ? typed : invocation.file(typed).toString();
            ArchiveKey key = line.isGiven(KEY_FILE) ? ArchiveKey.read(invocation.file(line.text(KEY_FILE))) : null;
            // Configures logging. Otherwise a store's libraries would print debug messages, which may contain
            // credentials.
            MemberFiles.ofServer();
            try (ObjectStore store = ObjectStores.open(location, pluginDirectory(invocation))) {
                Archive archive = new Archive(store, key);
                List<Inventory> all = archive.inventories();
                if (all.isEmpty()) {
                    throw new ComponentException(
                            "there is no archive at " + typed + "; use the value of the server's --archive");
                }
                task.run(new OpenArchive(archive, all, line, invocation));
            } catch (IOException failure) {
                throw new ComponentException(ArchiveException.describe(failure), failure);
            }
        });
    }

    private static Optional<Path> pluginDirectory(Invocation invocation) {
        return Stream.of("KVORUM_PLUGIN_DIR", "ETCD_PLUGIN_DIR")
                .map(invocation::variable)
                .filter(directory -> !directory.isEmpty())
                .findFirst()
                .map(invocation::file);
    }

    /** The timelines that {@code --timeline} selects, oldest first. */
    List<Inventory> selected() {
        if (!line.isGiven(TIMELINE)) {
            return all;
        }
        String name = line.text(TIMELINE);
        List<Inventory> named =
                all.stream().filter(each -> isNamed(each.timeline(), name)).toList();
        if (named.size() != 1) {
            throw new ComponentException("--timeline=" + name + " does not identify one timeline; the archive has "
                    + String.join(
                            ", ", all.stream().map(each -> each.timeline().id()).toList()));
        }
        return named;
    }

    private static boolean isNamed(Timeline timeline, String name) {
        return timeline.id().equals(name) || timeline.id().startsWith(name + "-");
    }

    /** Parses a flag's time, and tells the user how it was understood. */
    Optional<TypedTime> time(String flag) {
        if (!line.isGiven(flag)) {
            return Optional.empty();
        }
        try {
            TypedTime time = TypedTime.parse(line.text(flag), ZonedDateTime.now(ZoneId.systemDefault()));
            invocation.error().line("--" + flag + " is " + time);
            return Optional.of(time);
        } catch (IllegalArgumentException invalid) {
            throw Failure.badArguments("--" + flag + ": " + invalid.getMessage());
        }
    }
}
