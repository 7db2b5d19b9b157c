package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterables;
import com.google.common.io.Closer;
import io.kvorum.benchmarks.growth.Operation;
import io.kvorum.benchmarks.growth.Session;
import io.kvorum.benchmarks.growth.Stopwatch;
import io.kvorum.benchmarks.interfaces.Size;
import io.kvorum.benchmarks.interfaces.Timer;
import io.kvorum.benchmarks.interfaces.Turns;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Times common operations with N keys, watchers, leases or clients. The large input is ten times the usual N. */
final class GrowthRows {
    private static final String API = "growth";
    private static final double REPEAT_SECONDS = 0.2;
    private static final double EXPIRY_SECONDS_MAX = 120;

    private GrowthRows() {}

    static void measure(List<ServerCommand> commands, Turns turns) throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            List<MeasuredServer> servers = new ArrayList<>();
            for (ServerCommand command : commands) {
                servers.add(closer.register(command.start()));
                turns.warmUp(Iterables.getLast(servers));
            }
            for (Size size : Size.values()) {
                turns.cold(API, size, servers, GrowthRows::expire);
            }
            for (Operation operation : Operation.ALL) {
                Turns.Script<MeasuredServer> script = (server, timer) -> {
                    Stopwatch stopwatch = new Stopwatch(timer::add, REPEAT_SECONDS * timer.scale());
                    try (Session session = new Session(server::connect, stopwatch)) {
                        operation.steps().run(session, count(operation.usualSize(), timer));
                    }
                };
                turns.warm(API, Size.SMALL, servers, script);
                turns.cold(API, Size.LARGE, servers, script);
            }
        }
    }

    private static void expire(MeasuredServer server, Timer timer) throws InterruptedException {
        DueLeases.Expiry expiry = DueLeases.grant(server, count(500, timer)).awaitExpiry(EXPIRY_SECONDS_MAX);
        Preconditions.checkState(expiry.left() == 0, "%s leases have not expired", expiry.left());
        timer.add("expire N leases that are due together", expiry.seconds());
    }

    private static int count(int usual, Timer input) {
        return Math.max(1, (int) (usual * input.scale())) * (input.size() == Size.LARGE ? 10 : 1);
    }
}
