package io.kvorum.benchmarks.replay;

import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Leases;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.profile.ServerCounters;
import io.kvorum.benchmarks.profile.WarmUp;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.DiskShares;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Replays a recording on a new server after its warm-up, and then measures the server's restart times and footprint. */
public record RecordingTrial(RecordingIndex recording, Pace pace, WarmUp warmUp) implements Trial {
    /** @throws IllegalStateException if a call fails or a member exits */
    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        try (MeasuredServer server = command.startEmpty()) {
            Map<Figure, Double> after = new EnumMap<>(Figure.class);
            List<Result> results = new ArrayList<>(server.supervise(() -> {
                try (Endpoint target = new Endpoint(server.connect(recording.connections(pace.copies())))) {
                    warmUp.run(server, "", () -> rehearse(target));
                    return replay(server, target, after, progress);
                }
            }));
            after.put(Figure.RECOVERY, server.secondsToRestart(true));
            after.put(Figure.RESTART, server.secondsToRestart(false));
            // Only after a shutdown has every storage written all its rows.
            after.put(Figure.DISK, Figure.mebibytes(server.diskBytes()));
            after.putAll(Figure.of(DiskShares.of(server)));
            results.add(new Result("replay: server", after));
            return results;
        }
    }

    /** Replays for at most one window of the warm-up, and then removes all users, roles and leases. */
    void rehearse(Endpoint target) throws IOException, InterruptedException {
        Pace brief = new Pace(pace.speed(), pace.copies(), warmUp.windowSeconds());
        try (Replayer replayer = new Replayer(recording, target, brief, List.of())) {
            replayer.run();
            disableAuthentication(target);
            target.users()
                    .forEach(user ->
                            target.admin(AuthUserDeleteRequest.newBuilder().setName(user)));
            target.roles()
                    .forEach(role ->
                            target.admin(AuthRoleDeleteRequest.newBuilder().setRole(role)));
            target.leases().forEach(lease -> target.admin(Leases.revocation(lease.getID())));
        }
    }

    /** Neither the warm-up nor the probe that times a restart logs in. */
    private static void disableAuthentication(Endpoint target) {
        if (target.authStatus().getEnabled()) {
            target.admin(AuthDisableRequest.getDefaultInstance());
            target.forgetTokens();
        }
    }

    private List<Result> replay(MeasuredServer server, Endpoint target, Map<Figure, Double> after, PrintWriter progress)
            throws IOException, InterruptedException {
        try (Replayer replayer = new Replayer(recording, target, pace, server.pids())) {
            ServerCounters before = ServerCounters.read(server);
            long writtenBefore = server.writtenBytes();
            Tally tally = replayer.run();
            long written = server.writtenBytes() - writtenBefore;
            Measurement total = tally.total();
            Profile profile = new Profile(
                    total.operations(),
                    total.seconds(),
                    ServerCounters.read(server).since(before));
            progress.print(tally.text());
            progress.format(
                            Locale.ROOT,
                            "The server used %.1f s of CPU time%s%n%n",
                            total.usage().cpuSeconds(),
                            ProcessUsage.HAS_PROC ? String.format(Locale.ROOT, ", and wrote %,d bytes", written) : "")
                    .flush();
            if (tally.failed > 0) {
                throw new IllegalStateException(tally.failed + " calls failed, the first with " + tally.firstFailure);
            }
            disableAuthentication(target);
            after.putAll(Figure.memory(server.pids()));
            if (ProcessUsage.HAS_PROC && tally.changedBytes > 0) {
                after.put(Figure.WRITTEN, (double) written / tally.changedBytes);
            }
            Map<Figure, Double> figures = Figure.of(total, Figure.P50, Figure.P99);
            figures.put(Figure.OTHER_RESULTS, (double) (tally.differentGuards + tally.different));
            return total.operations() == 0 ? List.of() : List.of(new Result("replay", figures, Optional.of(profile)));
        }
    }
}
