package io.kvorum.testing;

import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.rpc.Services;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A member that is a process of its own. In front of its peer port is a proxy, to which the others connect. */
final class ProcessMember implements MemberHost {
    private static final Duration START_LIMIT = Duration.ofSeconds(90);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);

    private final String name;
    private final MemberFiles files;
    private final List<String> program;
    private final ProxiedNetwork network;
    private final Supplier<Map<String, String>> settings;
    private final int listenPeerPort = FreePorts.next();
    private final PeerProxy proxy;
    private final String endpoint;
    private final EtcdClient client;
    private volatile @Nullable ChildProcess process;
    private volatile boolean paused;

    /**
     * @param program the command line before the server's flags
     * @param tls for clients, if the settings name a certificate
     */
    ProcessMember(
            MemberFiles files,
            List<String> program,
            ProxiedNetwork network,
            Optional<TlsOptions> tls,
            Supplier<Map<String, String>> settings) {
        this.name = files.member();
        this.files = files;
        this.program = program;
        this.network = network;
        this.settings = settings;
        this.proxy = new PeerProxy(files.peerPort(), listenPeerPort);
        this.endpoint = (tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + FreePorts.next();
        this.client = EtcdClient.to(List.of(endpoint))
                .tls(tls.orElse(null))
                .timeout(STATUS_LIMIT)
                .persistent(false)
                .build();
        network.add(files.member(), proxy);
    }

    @Override
    public String endpoint() {
        return endpoint;
    }

    @Override
    public String peerUrl() {
        return "http://127.0.0.1:" + proxy.port();
    }

    @Override
    public boolean isRunning() {
        ChildProcess started = process;
        return started != null && started.isAlive() && !paused;
    }

    @Override
    public void start() {
        if (paused) {
            resume();
        }
        if (isRunning()) {
            return;
        }
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(
                "--name=" + name,
                "--data-dir=" + files.data().toAbsolutePath(),
                "--listen-client-urls=" + endpoint,
                "--advertise-client-urls=" + endpoint,
                "--listen-peer-urls=http://127.0.0.1:" + listenPeerPort,
                "--initial-advertise-peer-urls=" + peerUrl()));
        settings.get().forEach((setting, value) -> command.add("--" + setting + "=" + value));
        // JAVA_HOME makes a launcher script use the test's JVM too.
        Map<String, String> variables = Map.of("JAVA_HOME", System.getProperty("java.home"), "KVORUM_WARM_UP", "0s");
        ChildProcess started = ChildProcess.start(command, files.home(), files.log(), variables);
        process = started;
        network.started(name, started.pid());
        Await.until(START_LIMIT, () -> name + " serves\n" + started.log(), () -> serves(started));
    }

    private boolean serves(ChildProcess started) {
        if (!started.isAlive()) {
            throw new IllegalStateException(
                    "member " + name + " exited with status " + started.exitStatus() + ":\n" + started.log());
        }
        return status().filter(status -> status.getLeader() != 0).isPresent();
    }

    @Override
    public void stop() {
        ChildProcess running = process;
        if (running != null) {
            if (paused) {
                resume();
            }
            running.stop();
        }
    }

    @Override
    public void kill() {
        ChildProcess running = process;
        if (running != null) {
            running.kill();
            paused = false;
        }
    }

    @Override
    public void pause() {
        signal("STOP");
        paused = true;
    }

    @Override
    public void resume() {
        signal("CONT");
        paused = false;
    }

    @Override
    public Disk disk() {
        throw new UnsupportedOperationException(
                "member " + name + " is a child process; disk faults need an in-memory cluster in this JVM");
    }

    private void signal(String signal) {
        started().signal(signal);
    }

    @Override
    public String log() {
        return started().log();
    }

    private ChildProcess started() {
        ChildProcess started = process;
        if (started == null) {
            throw new IllegalStateException("member " + name + " was never started; call start() first");
        }
        return started;
    }

    @Override
    public Optional<StatusResponse> status() {
        if (!isRunning()) {
            return Optional.empty(); // do not wait for a paused member
        }
        try {
            return Optional.of(client.maintenance().status(StatusRequest.getDefaultInstance()));
        } catch (EtcdException noAnswer) {
            return Optional.empty();
        }
    }

    @Override
    public Services services() {
        throw new UnsupportedOperationException("member " + name + " is a child process; connect to it at " + endpoint);
    }

    @Override
    public void close() {
        kill();
        client.close();
        proxy.close();
    }
}
