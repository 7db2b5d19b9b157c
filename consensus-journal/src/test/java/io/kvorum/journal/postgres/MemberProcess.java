package io.kvorum.journal.postgres;

import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server process whose flags may differ from those of other members, and from one start to the next. */
final class MemberProcess implements AutoCloseable {
    private final String name;
    private final Path data;
    private final String endpoint = newUrl();
    private String peerUrl = newUrl();
    private long lastId;
    private final List<String> flags = new ArrayList<>();
    private Optional<ChildProcess> process = Optional.empty();

    MemberProcess(String name, Path data, String databaseUrl) {
        this.name = name;
        this.data = data;
        flags.addAll(List.of(
                "--name=" + name,
                "--data-dir=" + data,
                "--listen-client-urls=" + endpoint,
                "--advertise-client-urls=" + endpoint,
                "--listen-peer-urls=" + peerUrl,
                "--consensus=journal",
                "--consensus-journal-url=" + databaseUrl));
    }

    private static String newUrl() {
        return "http://127.0.0.1:" + FreePorts.next();
    }

    /** Adds flags for all later starts. */
    MemberProcess with(String... more) {
        flags.addAll(List.of(more));
        return this;
    }

    /** Makes it one of these members. */
    MemberProcess among(List<MemberProcess> members) {
        List<String> entries = members.stream()
                .map(member -> member.name + "=" + member.peerUrl)
                .toList();
        return with("--initial-advertise-peer-urls=" + peerUrl, "--initial-cluster=" + String.join(",", entries));
    }

    /** Takes over the peer URL of a process that is gone, as a pod that gets a used IP address does. */
    MemberProcess atPeerUrlOf(MemberProcess earlier) {
        peerUrl = earlier.peerUrl;
        return with("--listen-peer-urls=" + peerUrl, "--initial-advertise-peer-urls=" + peerUrl);
    }

    /** Starts the process without waiting for it. */
    MemberProcess launch(String... once) {
        List<String> command = new ArrayList<>(ChildProcess.server());
        command.addAll(flags);
        command.addAll(List.of(once));
        process = Optional.of(ChildProcess.start(
                command,
                data.resolve("..").normalize(),
                data.resolveSibling(data.getFileName() + ".log"),
                Map.of("KVORUM_WARM_UP", "0s")));
        return this;
    }

    MemberProcess awaitServing() {
        Await.until(
                Duration.ofSeconds(90), () -> name + " serves:\n" + process().log(), () -> {
                    if (!process().isAlive()) {
                        throw new AssertionError(
                                name + " has exited:\n" + process().log());
                    }
                    return status().filter(status -> status.getLeader() != 0).isPresent();
                });
        lastId = status().orElseThrow().getHeader().getMemberId();
        return this;
    }

    /** The member ID with which it served last. */
    long lastId() {
        return lastId;
    }

    Optional<StatusResponse> status() {
        try (EtcdClient client = EtcdClient.to(List.of(endpoint))
                .timeout(Duration.ofSeconds(5))
                .persistent(false)
                .build()) {
            return Optional.of(client.maintenance().status(StatusRequest.getDefaultInstance()));
        } catch (EtcdException unavailable) {
            return Optional.empty();
        }
    }

    String metrics() {
        try (InputStream page = URI.create(endpoint + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    EtcdClient client() {
        return EtcdClient.to(List.of(endpoint)).timeout(Duration.ofSeconds(60)).build();
    }

    ChildProcess process() {
        return process.orElseThrow();
    }

    String endpoint() {
        return endpoint;
    }

    String peerUrl() {
        return peerUrl;
    }

    @Override
    public void close() {
        process.ifPresent(ChildProcess::close);
    }
}
