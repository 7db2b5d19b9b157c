package io.kvorum.benchmarks.kubernetes;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.profile.WarmUp;
import io.kvorum.benchmarks.server.JvmLogs;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A single member that the tool starts in an empty directory, and removes afterwards. */
final class StartedServer implements AutoCloseable {
    private static final long COUNT_TIMEOUT_SECONDS = 1_800;

    private final Path output;
    private final JvmLogs jvmLogs;
    private final MeasuredServer server;
    private final MeasuredMember member;
    private StoreClient client;

    /** @param output the directory for the server's log and its JVM's log */
    StartedServer(ServerCommand command, Path output) throws IOException {
        this.output = output;
        this.jvmLogs = new JvmLogs();
        try {
            server = jvmLogs.enable(command.withJavaOptions(WarmUp.JAVA_OPTION)).start();
        } catch (RuntimeException failure) {
            moveJvmLogs();
            throw failure;
        }
        member = server.members().get(0);
        client = new StoreClient(server::connect);
    }

    /** Ends the watches of earlier runs. */
    void reconnect() {
        client.close();
        client = new StoreClient(server::connect);
    }

    MeasuredServer processes() {
        return server;
    }

    Target target() {
        return new Target(client, "/registry/", true, dataBytes -> observe(), () -> Long.MAX_VALUE);
    }

    private Target.Usage observe() {
        if (!member.isAlive()) {
            throw new IllegalStateException("the server exited; see " + logFile());
        }
        long pid = member.pid();
        return new Target.Usage(
                (double) server.diskBytes(),
                (double) ProcessUsage.residentBytes(pid),
                (double) ProcessUsage.writtenBytes(pid),
                ProcessUsage.cpuSeconds(pid),
                ProcessUsage.compilerSeconds(pid));
    }

    JvmLogs jvmLogs() {
        return jvmLogs;
    }

    /** Kills or stops the member, and returns the seconds from its next start to its first linearizable read. */
    double restart(boolean kill, Resource pods, long expectedPods) throws InterruptedException {
        member.stop(kill);
        long start = System.nanoTime();
        member.start();
        server.awaitRead(member);
        double seconds = (System.nanoTime() - start) / 1e9;
        long found = member.address().call(COUNT_TIMEOUT_SECONDS, reconnected -> reconnected.count(pods.prefix()));
        Preconditions.checkState(
                found == expectedPods, "after a restart, the store has %s of %s pods", found, expectedPods);
        return seconds;
    }

    private Path logFile() {
        return output.resolve(server.name() + ".log");
    }

    @Override
    public void close() throws IOException {
        client.close();
        try (server) {
            Files.writeString(logFile(), member.log());
        } finally {
            moveJvmLogs();
        }
    }

    private void moveJvmLogs() throws IOException {
        try (jvmLogs) {
            jvmLogs.moveTo(output);
        }
    }
}
