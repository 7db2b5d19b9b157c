package io.kvorum.benchmarks.interfaces;

import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Runs scripts on Kvorum and its reference in turn, and collects their durations and failures. */
public final class Turns {
    /** Times some operations on one side. It runs repeatedly, and throws if a response is wrong. */
    public interface Script<S> {
        void run(S side, Timer timer) throws Exception;
    }

    /** Ends the name of an interface that is measured with TLS and authentication. */
    static final String SECURE = ", secured";

    /** The round that does not count is this many times as long, so that the JIT compilers can finish. */
    private static final int WARM_UP_FACTOR = 5;

    private final Timings timings = new Timings();
    private final List<String> failures = new ArrayList<>();
    private final int rounds;
    private final double seconds;
    private final double scale;
    private final PrintWriter progress;

    /**
     * Begins an empty table.
     *
     * @param seconds for how long a side repeats a script in each round
     * @param scale multiplies the large inputs
     */
    public Turns(int rounds, double seconds, double scale, PrintWriter progress) {
        this.rounds = rounds;
        this.seconds = seconds;
        this.scale = scale;
        this.progress = progress;
    }

    public Timings timings() {
        return timings;
    }

    /** One line for each script that has thrown. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    /** Gives a new server and this program's JIT compilers the same load before any measurement. */
    public void warmUp(MeasuredServer server) throws InterruptedException {
        server.drive(Workload.puts(300, 30, 1_000), (long) (60_000 * scale), 60);
        server.drive(Workload.puts(1, 1, 1_000), (long) (5_000 * scale), 60);
        server.drive(Workload.gets(false, 300, 30), (long) (60_000 * scale), 60);
    }

    /** Runs a round that does not count, and then all others. The first side is Kvorum, and the second, if any, its reference. */
    public <S> void warm(String api, Size size, List<S> sides, Script<S> script) throws InterruptedException {
        run(0, api, size, sides, script);
    }

    /** The same without the first round, for scripts that start their own processes. */
    public <S> void cold(String api, Size size, List<S> sides, Script<S> script) throws InterruptedException {
        run(1, api, size, sides, script);
    }

    /** Adds to the table directly, for a measurement that has rounds of its own. */
    public Timer timer(String api, Size size, int side) {
        return new Timer(size, scale, (operation, taken) -> timings.add(api, operation, size, side, taken));
    }

    /** Returns whether the action has succeeded, and otherwise adds it to the failures. */
    public boolean attempt(String name, Timer.Action action) throws InterruptedException {
        try {
            action.run();
            return true;
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception failure) {
            failures.add(name + ": " + failure);
            failure.printStackTrace(progress);
            return false;
        }
    }

    /** Discards its durations. */
    Timer untimed(Size size) {
        return new Timer(size, scale, (operation, taken) -> {});
    }

    private <S> void run(int firstRound, String api, Size size, List<S> sides, Script<S> script)
            throws InterruptedException {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, sides.size()).boxed().toList());
        long begun = System.nanoTime();
        for (int round = firstRound; round <= rounds; round++) {
            for (int side : List.copyOf(order)) {
                Timer timer = round == 0 ? untimed(size) : timer(api, size, side);
                double duration = round == 0 ? WARM_UP_FACTOR * seconds : seconds;
                String name = "%s, %s, %s".formatted(api, size, side == 0 ? "Kvorum" : "reference");
                if (!attempt(name, () -> repeat(script, sides.get(side), timer, duration))) {
                    order.remove(Integer.valueOf(side));
                }
            }
            Collections.reverse(order);
        }
        progress.printf("%s, %s: a script took %.0f s%n", api, size, (System.nanoTime() - begun) / 1e9);
    }

    private static <S> void repeat(Script<S> script, S side, Timer timer, double duration) throws Exception {
        long end = System.nanoTime() + (long) (duration * 1e9);
        do {
            script.run(side, timer);
        } while (System.nanoTime() < end);
    }
}
