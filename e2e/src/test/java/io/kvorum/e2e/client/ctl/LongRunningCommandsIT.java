package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.client.EtcdClient;
import io.kvorum.ctl.Program;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that run until they are interrupted survive outages, compaction and expired tokens, and miss nothing (T145). */
@Timeout(180)
final class LongRunningCommandsIT {
    private static final String ROOT = "--user=root:secret ";

    private final List<Running> commands = new ArrayList<>();
    private Kvorum server;
    private EtcdClient client;
    private BreakableProxy proxy;

    @BeforeEach
    void start() throws IOException {
        server =
                Kvorum.embedded().inMemory().port(0).setting("bcrypt-cost", "4").start();
        client = EtcdClient.of(server.clientEndpoint()).within(Duration.ofSeconds(90));
        proxy = new BreakableProxy(server.clientEndpoint());
    }

    @AfterEach
    void stop() throws IOException {
        commands.forEach(command -> command.thread.interrupt());
        proxy.close();
        client.close();
        server.close();
    }

    @Test
    void watchShowsEveryEventOnceIfTheConnectionBreaksDuringCatchUp() {
        String value = "v".repeat(1_000);
        List<String> keys =
                IntStream.range(0, 2_503).mapToObj(i -> "k" + (10_000 + i)).toList();
        keys.forEach(key -> client.put(key, value));
        proxy.goDownAfter(1_500_000);

        Running watch = start("etcdctl", "watch --prefix k --rev=1");
        watch.await(() -> proxy.rejected() > 0);
        assertThat(watch.lines("k")).hasSizeBetween(1, keys.size() - 1);
        proxy.comeBack();
        client.put("klast", "x");

        watch.await(() -> watch.printed().contains("klast"));
        assertThat(watch.lines("k1")).isEqualTo(keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kvorumctl", "etcdctl"})
    void watchShowsWritesMadeDuringAnOutageBeforeItsFirstEvent(String program) {
        Running watch = start(program, "watch k");
        watch.await(() -> proxy.dataBytes() > 0);

        duringOutage(watch, () -> client.put("k", "missed"));
        client.put("k", "later");

        watch.await(() -> watch.printed().contains("later"));
        assertThat(watch.printed()).isEqualTo("PUT\nk\nmissed\nPUT\nk\nlater\n");
    }

    @Test
    void interactiveWatchesResumeAndCanBeAddedDuringAnOutage() throws IOException {
        PipedOutputStream typed = new PipedOutputStream();
        Running watch = new Running("kvorumctl", "watch -i", proxy.endpoint(), new PipedInputStream(typed));
        typed.write("watch a\n".getBytes(StandardCharsets.UTF_8));
        typed.flush();
        watch.await(() -> proxy.dataBytes() > 0);

        proxy.goDown();
        watch.await(() -> proxy.rejected() > 0);
        client.put("a", "first");
        typed.write(("watch b --rev=" + client.put("b", "second") + "\n").getBytes(StandardCharsets.UTF_8));
        typed.flush();
        proxy.comeBack();

        watch.await(() -> watch.lines("first").size() + watch.lines("second").size() == 2);
        assertThat(watch.printed().lines()).containsExactlyInAnyOrder("PUT", "a", "first", "PUT", "b", "second");
    }

    @Test
    void anInteractiveWatchReportsAnInvalidEscapeAndContinues() {
        byte[] typed = "watch \"a\\q\"\nhello\n".getBytes(StandardCharsets.UTF_8);
        Running watch = new Running("kvorumctl", "watch -i", proxy.endpoint(), new ByteArrayInputStream(typed));

        assertThat(watch.status.join()).isEqualTo(3);
        assertThat(watch.printed())
                .contains("Invalid command watch \"a\\q\" (invalid syntax)", "Invalid command hello");
    }

    @Test
    void watchLogsInAgainWhenItResumes() {
        enableAuthentication();
        Running watch = start("kvorumctl", ROOT + "watch k --rev=1");
        run(ROOT + "put k first");
        watch.await(() -> watch.printed().contains("first"));

        duringOutage(watch, this::invalidateTokens);
        run(ROOT + "put k second");

        watch.await(() -> watch.printed().contains("second"));
        assertThat(watch.printed()).isEqualTo("PUT\nk\nfirst\nPUT\nk\nsecond\n");
    }

    @Test
    void kvorumctlReportsAServerThatItHasNeverReached() {
        proxy.goDown();
        Running watch = start("kvorumctl", "watch k");
        assertThat(watch.status.join()).isEqualTo(5);
        assertThat(watch.printed()).contains(proxy.endpoint(), "--endpoints");
    }

    @Test
    void keepAliveLogsInAgain() {
        enableAuthentication();
        String lease = run(ROOT + "lease grant 12").split(" ", -1)[1];
        run(ROOT + "put k v --lease=" + lease);
        Running keepAlive = start("kvorumctl", ROOT + "lease keep-alive " + lease);
        keepAlive.await(() -> !keepAlive.lines("lease").isEmpty());

        invalidateTokens();
        int before = keepAlive.lines("lease").size();

        keepAlive.await(() -> keepAlive.lines("lease").size() > before);
        assertThat(keepAlive.printed().lines()).containsOnly("lease " + lease + " keepalived with TTL(12)");
    }

    @Test
    void lockLogsInAgain() {
        enableAuthentication();
        Running lock = start("kvorumctl", ROOT + "lock --ttl=12 job");
        lock.await(() -> !lock.lines("job/").isEmpty());

        invalidateTokens();
        double before = renewals();

        lock.await(() -> renewals() > before);
        assertThat(run(ROOT + "get --prefix job/ --keys-only")).startsWith("job/");
    }

    @Test
    void aWaiterGetsTheLockThatWasReleasedAndCompactedDuringAnOutage() {
        client.put("job/holder", "x");
        Running waiter = start("kvorumctl", "lock --ttl=600 job");
        waiter.await(() -> watchers() == 1);

        duringOutage(waiter, () -> {
            run("del job/holder");
            run("compaction " + client.put("other", "x"));
        });

        waiter.await(() -> !waiter.lines("job/").isEmpty());
    }

    @Test
    void anObserverSeesTheLeaderThatWasElectedDuringAnOutage() {
        client.put("office/1", "alice");
        Running observer = start("kvorumctl", "elect --listen office");
        observer.await(() -> watchers() == 1);

        duringOutage(observer, () -> {
            client.put("office/2", "bob");
            run("del office/1");
            run("compaction " + client.put("other", "x"));
        });

        observer.await(() -> observer.printed().contains("bob"));
        assertThat(observer.printed()).isEqualTo("office/1\nalice\noffice/2\nbob\n");
    }

    @Test
    void mirrorWaitsForItsSourceAndItsDestination() throws IOException {
        try (BreakableProxy destination = new BreakableProxy(server.clientEndpoint())) {
            client.put("from/a", "1");
            Running mirror =
                    start("kvorumctl", "make-mirror --prefix=from/ --dest-prefix=to/ " + destination.endpoint());
            mirror.await(() -> watchers() == 1);

            destination.goDown();
            duringOutage(mirror, () -> client.put("from/b", "2"));
            mirror.await(() -> destination.rejected() >= 2);
            destination.comeBack();

            mirror.await(() -> client.get("to/b").isPresent());
            assertThat(run("get --prefix to/")).isEqualTo("to/a\n1\nto/b\n2\n");
        }
    }

    /** The outage lasts until the command has tried to reconnect several times. */
    private void duringOutage(Running command, Runnable action) {
        proxy.goDown();
        action.run();
        command.await(() -> proxy.rejected() >= 3);
        proxy.comeBack();
    }

    private void enableAuthentication() {
        run("user add root:secret");
        run("auth enable");
    }

    /** A password change revokes the user's tokens, as a restart or their expiry does. */
    private void invalidateTokens() {
        InputStream password = new ByteArrayInputStream("secret\n".getBytes(StandardCharsets.UTF_8));
        new Running("etcdctl", ROOT + "user passwd root --interactive=false", server.clientEndpoint(), password)
                .output();
    }

    private double watchers() {
        return Http.metric(server.clientEndpoint(), "etcd_debugging_mvcc_watcher_total");
    }

    private double renewals() {
        return Http.metric(server.clientEndpoint(), "etcd_debugging_lease_renewed_total");
    }

    private Running start(String program, String line) {
        return new Running(program, line, proxy.endpoint(), InputStream.nullInputStream());
    }

    private String run(String line) {
        return new Running("etcdctl", line, server.clientEndpoint(), InputStream.nullInputStream()).output();
    }

    /** A command on its own thread, with both outputs in one buffer. */
    private final class Running {
        private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        private final CompletableFuture<Integer> status = new CompletableFuture<>();
        private final Thread thread;

        Running(String program, String line, String endpoint, InputStream in) {
            Output out = Output.standard(buffer);
            Invocation invocation = new Invocation(
                    program,
                    List.of(line.split(" ")),
                    Map.of("ETCDCTL_ENDPOINTS", endpoint, "ETCDCTL_COMMAND_TIMEOUT", "90s"),
                    Path.of(""),
                    in,
                    out,
                    Output.error(buffer, out),
                    new NoProcess());
            thread = new Thread(() -> status.complete(Program.run(invocation)), line);
            thread.setUncaughtExceptionHandler((ignored, crash) -> status.completeExceptionally(crash));
            thread.setDaemon(true);
            thread.start();
            commands.add(this);
        }

        String printed() {
            return buffer.toString(StandardCharsets.UTF_8);
        }

        List<String> lines(String prefix) {
            return printed().lines().filter(line -> line.startsWith(prefix)).toList();
        }

        /** Waits for a successful exit. */
        String output() {
            assertThat(status.join()).as(this::printed).isZero();
            return printed();
        }

        /** Waits for the condition, and fails if the command exits. */
        void await(BooleanSupplier condition) {
            Await.until(this::printed, () -> status.isDone() || condition.getAsBoolean());
            assertThat(status).as(this::printed).isNotDone();
        }
    }
}
