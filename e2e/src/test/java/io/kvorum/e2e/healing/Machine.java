package io.kvorum.e2e.healing;

import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A server process with {@code --auto-rejoin} and fixed addresses. Its data directory is below a symbolic link, so that changing the link
 * has the effect of a mount without needing root.
 */
final class Machine implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(90);

    private final String name;
    private final Path directory;
    private final String endpoint = "http://127.0.0.1:" + ServerProcess.freePort();
    private final String peerUrl;
    private final ServerProcess process;
    private int volumes;

    Machine(Path parent, String name, String scheme) {
        this.name = name;
        this.directory = parent.resolve(name);
        this.peerUrl = scheme + "://127.0.0.1:" + ServerProcess.freePort();
        this.process = ServerProcess.in(directory).ofCluster(parent);
        mount();
    }

    String name() {
        return name;
    }

    String peerUrl() {
        return peerUrl;
    }

    String endpoint() {
        return endpoint;
    }

    ServerProcess process() {
        return process;
    }

    Path volume() {
        return directory.resolve("volume-" + volumes);
    }

    /** The data directory on the volume, mounted or not. */
    Path data() {
        return volume().resolve("data");
    }

    void mount() {
        link(volume());
    }

    void unmount() {
        link(directory.resolve("root"));
    }

    /** Replaces the volume with an empty one. The process must be down. */
    void wipe() {
        volumes++;
        mount();
    }

    private void link(Path target) {
        try {
            Files.createDirectories(target);
            Path draft = Files.createSymbolicLink(directory.resolve("mnt.draft"), target);
            Files.move(draft, directory.resolve("mnt"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits for nothing. A later flag overrides an earlier one. */
    void start(List<String> flags, String... more) {
        List<String> all = new ArrayList<>(List.of(
                "--name=" + name,
                "--data-dir=mnt/data",
                "--listen-client-urls=" + endpoint,
                "--advertise-client-urls=" + endpoint,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--auto-rejoin",
                "--join-secret=a secret of the cluster",
                "--promotion-delay=200ms",
                "--rejoin-backoff=0s",
                "--warm-up=0s",
                "--prepare-after=0s",
                "--wal-chronicle-segment-bytes=8388608"));
        all.addAll(flags);
        all.addAll(List.of(more));
        process.run(all);
    }

    void kill() {
        if (process.isAlive()) {
            process.kill();
        }
    }

    String log() {
        return process.log();
    }

    /** Fails at once if the process ends without a match. */
    void awaitLog(String regex) {
        Pattern pattern = Pattern.compile(regex, Pattern.DOTALL);
        Await.until(LIMIT, () -> regex + " in the log of " + name + "\n" + log(), () -> {
            boolean alive = process.isAlive();
            boolean found = pattern.matcher(log()).find();
            if (!found && !alive) {
                throw new AssertionError(name + " has exited without " + regex + "\n" + log());
            }
            return found;
        });
    }

    void awaitServing() {
        awaitLog("serving client traffic");
    }

    /** A new connection each time, because an old one would wait for its reconnection back-off. */
    <T> T call(Function<GrpcClient, T> request) {
        try (GrpcClient client = new GrpcClient(endpoint)) {
            return request.apply(client);
        }
    }

    long id() {
        return call(client -> client.maintenance().status(StatusRequest.getDefaultInstance()))
                .getHeader()
                .getMemberId();
    }

    @Override
    public void close() {
        process.close();
    }
}
