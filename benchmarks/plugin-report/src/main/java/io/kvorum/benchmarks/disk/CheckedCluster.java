package io.kvorum.benchmarks.disk;

import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One or more members and the ledger of their writes. */
final class CheckedCluster implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 90;
    private static final int PROGRESS_SECONDS = 20;

    /** Padded, these fill more than two segments of the default log. */
    private static final int MISSED_WRITES = 90;

    private static final Pattern SNAPSHOT_RECEIVED = Pattern.compile("etcd_snap_db_fsync_duration_seconds_count [1-9]");

    final Ledger ledger;

    /** Is connected to the first member. */
    final LedgerClient client;

    private final MeasuredServer server;
    private final Map<MeasuredMember, LedgerClient> clients = new LinkedHashMap<>();
    private final List<MeasuredMember> running;
    private final Consumer<String> progress;

    /** Starts the members without waiting for them. The flags override those of the command. */
    CheckedCluster(ServerCommand command, Mounts mounts, List<String> flags, long seed, Consumer<String> progress) {
        // The JVM does not live long enough to benefit from C2, and a killed one leaves its temporary files behind.
        String options = "-XX:TieredStopAtLevel=1"
                + (mounts instanceof PrivateMounts own ? " -Djava.io.tmpdir=" + own.directory() : "");
        this.progress = progress;
        server = command.withArguments("--warm-up=0s", "--prepare-after=0s")
                .between(mounts.commandPrefix(), flags)
                .withJavaOptions(options)
                .create();
        server.launch();
        running = new ArrayList<>(server.members());
        ledger = new Ledger(seed);
        running.forEach(member -> clients.put(member, new LedgerClient(member.address(), ledger)));
        client = clientOf(running.get(0));
    }

    /** The flags that put the data and the log on separate disks. A consensus plug-in with its own log keeps it with the data. */
    static List<String> directoryFlags(boolean usesWal, Path data, Path log) {
        String dataFlag = "--data-dir=" + data.resolve("{name}");
        return usesWal ? List.of(dataFlag, "--wal-dir=" + log.resolve("{name}")) : List.of(dataFlag);
    }

    private LedgerClient clientOf(MeasuredMember member) {
        return Objects.requireNonNull(clients.get(member));
    }

    /** One for each running member. */
    List<LedgerClient> clients() {
        return running.stream().map(this::clientOf).toList();
    }

    List<Long> pids() {
        return server.pids();
    }

    void kill() throws InterruptedException {
        for (MeasuredMember member : running) {
            member.stop(true);
        }
    }

    /** Restarts the killed members and verifies their keys. */
    void recover() throws Violation, InterruptedException {
        running.forEach(MeasuredMember::start);
        try {
            read(client, "its recovery");
        } catch (Violation failure) {
            throw new Violation(ledger.newest()
                            .filter(write -> running.size() == 1)
                            .map(write -> write + " is lost, with all earlier writes, because ")
                            .orElse("")
                    + failure.getMessage());
        }
        verify("its recovery");
    }

    /** Lets a follower miss many writes and catch up. Returns whether it installed a snapshot for that. */
    boolean catchUpFollower() throws Violation, IOException, InterruptedException {
        MeasuredMember follower = running.remove(server.awaitLeader() == running.get(1) ? 2 : 1);
        follower.stop(true);
        complete("writes without one follower", MISSED_WRITES, client::writePadded);
        follower.start();
        running.add(follower);
        verify("the catch-up of a follower");
        return SNAPSHOT_RECEIVED.matcher(follower.address().metrics()).find();
    }

    /** Waits until all members serve reads, verifies their keys, and returns the highest term. */
    long verify(String goal) throws Violation, InterruptedException {
        long term = 0;
        for (MeasuredMember member : running) {
            RangeResponse all = read(clientOf(member), goal);
            ledger.verify(all);
            term = Math.max(term, all.getHeader().getRaftTerm());
        }
        return term;
    }

    private RangeResponse read(LedgerClient reader, String goal) throws Violation, InterruptedException {
        CompletableFuture<RangeResponse> all = new CompletableFuture<>();
        complete(goal, 1, () -> all.complete(reader.readAll()));
        return all.join();
    }

    /** Repeats a request until it has succeeded at least this often. */
    void complete(String goal, int times, Runnable request) throws Violation, InterruptedException {
        try (RequestLoop loop = new RequestLoop(1, request)) {
            await(goal, loop, () -> loop.successes() >= times);
        }
    }

    /** Waits for a condition that the requests should bring about. Throws if a member exits or takes too long. */
    void await(String goal, RequestLoop requests, BooleanSupplier reached) throws Violation, InterruptedException {
        long start = System.nanoTime();
        long reported = 0;
        while (running.stream().allMatch(MeasuredMember::isAlive)) {
            if (reached.getAsBoolean()) {
                return;
            }
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
            if (seconds >= TIMEOUT_SECONDS) {
                throw new Violation("the server did not complete " + goal + " within " + seconds + " s (last error: "
                        + requests.lastError() + ")");
            }
            if (seconds >= reported + PROGRESS_SECONDS) {
                reported = seconds;
                progress.accept(server.name() + ": waiting for " + goal);
            }
            Thread.sleep(3);
        }
        MeasuredMember exited =
                running.stream().filter(member -> !member.isAlive()).findFirst().orElseThrow();
        throw new Violation("during " + goal + ", " + exited.exitReason());
    }

    Section.Failure failure(String situation, Violation violation, String replayCommand) {
        String message = server.name() + ", " + situation + ": " + violation.getMessage();
        return new Section.Failure(message.endsWith(".") ? message : message + ".", server.logEnds(), replayCommand);
    }

    @Override
    public void close() {
        running.forEach(MeasuredMember::kill);
        clients.values().forEach(LedgerClient::close);
        server.close();
    }
}
