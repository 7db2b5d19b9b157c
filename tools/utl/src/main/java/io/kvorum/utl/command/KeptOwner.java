package io.kvorum.utl.command;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Invocation;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Gives the files that root creates in another user's directory to that user, because the member could not open them otherwise. */
final class KeptOwner {
    private static final String USER = "unix:uid";
    private static final String GROUP = "unix:gid";
    private static final Integer ROOT = 0;
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"))
            && FileSystems.getDefault().supportedFileAttributeViews().contains("unix");

    private final Path directory;
    private final Object user;
    private final Object group;

    /** The files that root had there before, by inode. They stay as they are. */
    private final Set<Object> earlier = new HashSet<>();

    private KeptOwner(Path directory) throws IOException {
        this.directory = directory;
        user = Files.getAttribute(directory, USER);
        group = Files.getAttribute(directory, GROUP);
        for (Path file : filesOfRoot()) {
            earlier.add(inode(file));
        }
    }

    /** Call this before the command writes. Returns those of its directories that exist and are another user's, if root runs it. */
    static List<KeptOwner> ofDirectoriesIn(CommandLine line, Invocation invocation) {
        List<KeptOwner> owners = new ArrayList<>();
        for (String flag : List.of("data-dir", "output", "output-dir")) {
            if (IS_ROOT && line.has(flag) && !line.text(flag).isEmpty()) {
                Path directory = invocation.file(line.text(flag));
                try {
                    if (Files.isDirectory(directory) && !ROOT.equals(Files.getAttribute(directory, USER))) {
                        owners.add(new KeptOwner(directory.toRealPath()));
                    }
                } catch (IOException failure) {
                    throw new ComponentException("cannot read " + directory + ": " + failure, failure);
                }
            }
        }
        return owners;
    }

    /** Does not follow links. */
    void restore() {
        try {
            for (Path file : filesOfRoot()) {
                if (!earlier.contains(inode(file))) {
                    Files.setAttribute(file, GROUP, group, NOFOLLOW_LINKS);
                    Files.setAttribute(file, USER, user, NOFOLLOW_LINKS);
                }
            }
        } catch (IOException failure) {
            throw new ComponentException(
                    "cannot give the new files to the directory's owner (" + failure + "); run: chown -R " + user + ":"
                            + group + " " + directory,
                    failure);
        }
    }

    private Set<Path> filesOfRoot() throws IOException {
        Set<Path> found = new HashSet<>();
        if (Files.notExists(directory)) {
            return found;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                if (ROOT.equals(Files.getAttribute(file, USER, NOFOLLOW_LINKS))) {
                    found.add(file);
                }
            }
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
        return found;
    }

    private static Object inode(Path file) throws IOException {
        return Files.getAttribute(file, "unix:ino", NOFOLLOW_LINKS);
    }
}
