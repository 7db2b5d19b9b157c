package io.kvorum.benchmarks.disk;

import io.kvorum.benchmarks.server.ProgramRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A mount namespace in which commands can run. The default methods use the namespace of this process. */
interface Mounts {
    Mounts INHERITED = new Mounts() {};

    /** The words that make the command after them run in this namespace. */
    default List<String> commandPrefix() {
        return List.of();
    }

    /** The path under which this process reaches a file of this namespace. */
    default Path fromOutside(Path path) {
        return path;
    }

    /** Runs a command and returns its output. Throws if the exit status is not 0. */
    default String run(Object... words) throws IOException {
        List<String> command = new ArrayList<>(commandPrefix());
        Stream.of(words).map(Object::toString).forEach(command::add);
        return ProgramRun.outputOf(command);
    }
}
