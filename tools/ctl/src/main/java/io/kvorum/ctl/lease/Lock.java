package io.kvorum.ctl.lease;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Text;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.Session;
import io.kvorum.ctl.session.StartedProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Holds a lock until the command, or a program that it runs, ends (T180–T187). */
public final class Lock implements Action {
    private static final long FALLBACK_TTL_SECONDS = 60;
    private static final String EXPIRED = "mutex: session is expired";
    private static final String KEY_VARIABLE = "ETCD_LOCK_KEY";

    public static Command command() {
        return new Command("lock", "<lockname> [exec-command arg1 arg2 ...]", "Acquires a distributed lock")
                .describe(
                        "Waits for a lock, prints its key, and holds it until interrupted. With a command, holds the lock while"
                                + "\nthe command runs. For the command, ETCD_LOCK_KEY is set to the key and ETCD_LOCK_REV to a revision that"
                                + "\nincreases with each holder. If the lock is lost, the command and its descendants get SIGTERM, then SIGKILL"
                                + "\nafter a twentieth of the TTL, and the exit status is 1. A watchdog process does the same by the lease's\ndeadline if this program is killed or paused.")
                .with(Flag.number(
                                "ttl",
                                "TTL of the lock's lease in seconds; a crashed holder loses the lock after this time")
                        .initially("10"))
                .runs(new Lock());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        if (line.words().isEmpty()) {
            throw Failure.badArguments("lock takes a lock name argument and an optional command to execute");
        }
        Duration ttl = Duration.ofSeconds(line.number("ttl") > 0 ? line.number("ttl") : FALLBACK_TTL_SECONDS);
        List<String> program = line.words().subList(1, line.words().size());
        byte[] name = Text.bytes(line.words().get(0));
        try (Session session = Session.open(line, invocation)) {
            try (Contender self = new Contender(session, invocation, ttl)) {
                Ownership held = self.acquire(
                        (client, lease) ->
                                DistributedLock.of(client, name).withTtl(ttl).lock(lease),
                        EXPIRED);
                if (program.isEmpty()) {
                    self.hold(held);
                    throw new Failure(Failure.ERROR, "session expired");
                }
                try (GuardedJob job = guard(self, held, ttl)) {
                    run(program, held, job, invocation);
                }
            } catch (EtcdException failure) {
                throw session.server().failure(failure);
            }
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.ERROR, refused);
        }
    }

    private static GuardedJob guard(Contender self, Ownership held, Duration ttl) {
        try {
            // The grace period is half of the safety margin between the lease's local deadline and its expiry.
            return GuardedJob.prepare(self::remaining, ttl.dividedBy(20), KEY_VARIABLE + "=" + held.key());
        } catch (IOException failure) {
            held.close();
            throw new Failure(
                    Failure.ERROR,
                    "the command was not run, because its watchdog, a second Java process, cannot start: "
                            + failure.getMessage());
        }
    }

    private static void run(List<String> program, Ownership held, GuardedJob job, Invocation invocation) {
        long revision = held.acquisition().getHeader().getRevision();
        Map<String, String> variables = Map.of(KEY_VARIABLE, held.key(), "ETCD_LOCK_REV", Long.toString(revision));
        // A signal does not terminate the child process, so the lock is held until the child exits.
        CompletableFuture<Integer> status = new CompletableFuture<>();
        invocation.process().onInterrupt(status::join);
        try {
            if (!held.isHeld()) {
                throw new Failure(Failure.ERROR, EXPIRED);
            }
            StartedProgram ended = StartedProgram.run(program, variables, invocation, process -> {
                job.started(process);
                var unused = held.lost().thenRun(job::terminate);
            });
            if (!held.isHeld() || !job.finish()) {
                job.terminate();
                // Printed here, because the process exits as soon as a waiting signal handler has the status.
                invocation
                        .error()
                        .line("Error: lost the lock while the command was running, so the command was terminated"
                                + " and may be incomplete. Its key was deleted, or its lease was not renewed in time;"
                                + " to outlast longer outages or pauses, raise --ttl");
                throw new Failure(Failure.ERROR, "");
            }
            release(held, ended);
            status.complete(ended.status());
            if (!ended.problem().isEmpty()) {
                throw new Failure(ended.status(), ended.problem());
            }
        } finally {
            status.complete(Failure.ERROR);
        }
    }

    private static void release(Ownership held, StartedProgram ended) {
        try {
            held.close();
        } catch (EtcdException failure) {
            throw new Failure(
                    ended.status() == 0 ? Failure.ERROR : ended.status(),
                    "the command exited with status " + ended.status()
                            + ", but the lock could not be released and expires with its lease: " + failure.text());
        }
    }
}
