package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Makes the creation of a data directory all-or-nothing. Unless {@link #finish()} was called, closing deletes what was written. Until then,
 * Ctrl-C and SIGTERM cancel the work instead of terminating the process.
 *
 * <p>It uses a signal handler, not a shutdown hook: during JVM shutdown, plug-ins that use hooks of their own cannot be closed.
 */
public final class UnfinishedMember implements AutoCloseable {
    private static final List<String> SIGNALS = List.of("INT", "TERM");

    /** The conventional exit status after Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private final List<Path> absentBefore = new ArrayList<>();
    private final List<Path> emptyBefore = new ArrayList<>();
    private final Map<Signal, SignalHandler> handlersBefore = new HashMap<>();
    private volatile boolean cancelled;
    private boolean finished;

    /**
     * Records which paths are missing or empty, and installs the signal handlers.
     *
     * @param walDirectory the log's directory, if it is outside the data directory
     */
    public UnfinishedMember(Path directory, Optional<Path> walDirectory) {
        Stream.concat(
                        Stream.of(
                                directory,
                                MemberPlaces.in(directory).member(),
                                directory.resolve(MemberPlaces.IDENTITY)),
                        walDirectory.stream())
                .filter(Files::notExists)
                .forEach(absentBefore::add);
        // A directory that has files may belong to a running member, so even its new files are left alone.
        Stream.concat(Stream.of(MemberPlaces.in(directory).member()), walDirectory.stream())
                .filter(path -> Files.isReadable(path) && entriesOf(path).isEmpty())
                .forEach(emptyBefore::add);
        for (String name : SIGNALS) {
            try {
                Signal signal = new Signal(name);
                handlersBefore.put(signal, Signal.handle(signal, this::onSignal));
            } catch (IllegalArgumentException usedByTheJvm) {
                // With -Xrs, the signal terminates the process immediately.
            }
        }
    }

    /** A second signal exits immediately. The partial data is marked as incomplete, so no member will start with it. */
    private void onSignal(Signal signal) {
        if (cancelled) {
            Runtime.getRuntime().halt(INTERRUPTED);
        }
        cancelled = true;
    }

    /** Whether a signal was received, so that the work should be cancelled. Any thread. */
    public boolean isUnwanted() {
        return cancelled;
    }

    /** Marks the data as complete, so that closing keeps it. */
    public void finish() {
        finished = true;
    }

    @Override
    public void close() {
        try {
            if (!finished) {
                clear();
            }
        } finally {
            handlersBefore.forEach(Signal::handle);
        }
    }

    /** The entries of a directory, except the volume's own files. */
    private static List<Path> entriesOf(Path directory) {
        try {
            return Volume.local().isDirectory(directory)
                    ? MemberPlaces.in(directory).entriesOf(directory)
                    : List.of();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot list the files in " + directory, failure);
        }
    }

    private void clear() {
        List<Path> written = new ArrayList<>(absentBefore);
        emptyBefore.forEach(directory -> written.addAll(entriesOf(directory)));
        for (Path path : written) {
            try {
                if (Files.exists(path)) {
                    Volumes.deleteRecursively(Volume.local(), path);
                }
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot remove the partial output in " + path, failure);
            }
        }
    }
}
