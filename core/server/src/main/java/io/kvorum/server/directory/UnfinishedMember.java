package io.kvorum.server.directory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * A data directory that is being made, for a member that is to have all of its data or none. Unless it is {@link #finish() finished}, what
 * was written is taken away at the end. Ctrl-C and SIGTERM do not end the process meanwhile, but the work.
 *
 * <p>By a handler and not by a shutdown hook: once the JVM shuts down, parts that use hooks of their own cannot even be closed.
 */
public final class UnfinishedMember implements AutoCloseable {
    private static final List<String> SIGNALS = List.of("INT", "TERM");

    /** As the system would end a process at Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private final List<Path> absentBefore = new ArrayList<>();
    private final Map<Signal, SignalHandler> handlersBefore = new HashMap<>();
    private volatile boolean unwanted;
    private boolean finished;

    /**
     * Takes note of what is there.
     *
     * @param walDirectory where the log will be, if not inside
     */
    public UnfinishedMember(Path directory, Optional<Path> walDirectory) {
        Stream.concat(
                        Stream.of(
                                directory,
                                MemberPlaces.in(directory).member(),
                                directory.resolve(MemberPlaces.IDENTITY)),
                        walDirectory.stream())
                .filter(path -> !Files.exists(path))
                .forEach(absentBefore::add);
        for (String name : SIGNALS) {
            try {
                Signal signal = new Signal(name);
                handlersBefore.put(signal, Signal.handle(signal, this::end));
            } catch (IllegalArgumentException usedByTheJvm) {
                // With -Xrs it ends the process at once.
            }
        }
    }

    /** Who asks twice does not want to wait: no member will start with what is left, as it is marked. */
    private void end(Signal signal) {
        if (unwanted) {
            Runtime.getRuntime().halt(INTERRUPTED);
        }
        unwanted = true;
    }

    /** Whether the process was asked to end, so that the work is to be given up. Any thread. */
    public boolean isUnwanted() {
        return unwanted;
    }

    /** The member has all of its data. */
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

    private void clear() {
        for (Path path : absentBefore) {
            try (Stream<Path> all = Files.exists(path) ? Files.walk(path) : Stream.empty()) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(each);
                }
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot remove the partial output in " + path, failure);
            }
        }
    }
}
