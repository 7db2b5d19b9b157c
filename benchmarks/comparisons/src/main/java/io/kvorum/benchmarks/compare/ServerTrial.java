package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.util.List;

/** A trial on one newly started server. */
interface ServerTrial extends Trial {
    List<Result> measure(MeasuredServer server) throws InterruptedException;

    @Override
    default List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        try (MeasuredServer server = command.start()) {
            return measure(server);
        }
    }
}
