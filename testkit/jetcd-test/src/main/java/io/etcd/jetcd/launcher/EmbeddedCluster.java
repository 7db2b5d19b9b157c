package io.etcd.jetcd.launcher;

import io.kvorum.junit.KvorumCluster;
import io.kvorum.junit.KvorumMember;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster whose members run in this JVM. Thread-safe. */
final class EmbeddedCluster implements EtcdCluster {
    private final String name;
    private final boolean ssl;
    private final Map<String, String> flags;
    private final List<EtcdContainer> members;
    private @Nullable KvorumCluster started;
    private @Nullable Path certificates;

    /** @param prefix of the members' names */
    EmbeddedCluster(String name, String prefix, int nodes, boolean ssl, Map<String, String> flags) {
        this.name = name;
        this.ssl = ssl;
        this.flags = flags;
        this.members = IntStream.range(0, nodes)
                .mapToObj(i -> new EtcdContainer(prefix + "etcd" + i, this, i + 1))
                .toList();
    }

    /**
     * Returns a member, even a stopped one.
     *
     * @throws IllegalStateException if the cluster was never started, or is closed: its members have no addresses then
     */
    synchronized KvorumMember member(int number) {
        if (started == null) {
            throw new IllegalStateException("the cluster " + name + " is not running; call start() first");
        }
        return started.member(number);
    }

    @Override
    public synchronized void start() {
        if (started == null) {
            KvorumCluster.Builder builder = KvorumCluster.of(members.size());
            if (ssl) {
                configureTls(builder);
            }
            flags.forEach(builder::setting);
            started = builder.start();
        } else {
            started.start();
        }
    }

    /** Starts one member. The first call starts all members, because one alone would wait for a quorum. */
    synchronized void start(int number) {
        if (started == null) {
            start();
        } else {
            started.member(number).start();
        }
    }

    synchronized boolean isRunning(int number) {
        return started != null && started.member(number).isRunning();
    }

    synchronized void stop(int number) {
        if (isRunning(number)) {
            member(number).stop();
        }
    }

    /** Stops a member, or closes the cluster if it is the only member. */
    synchronized void close(int number) {
        if (members.size() == 1) {
            close();
        } else {
            stop(number);
        }
    }

    /** Uses the test's certificate if it is on the class path. Clients trust its CA, or skip verification. */
    private void configureTls(KvorumCluster.Builder builder) {
        builder.tls();
        try (InputStream certificate = resource("ssl/cert/etcd0.pem");
                InputStream key = resource("ssl/cert/etcd0-key.pem")) {
            if (certificate != null && key != null) {
                Path directory = Files.createTempDirectory("kvorum-jetcd-");
                certificates = directory;
                directory.toFile().deleteOnExit();
                copyToTemporaryFile(certificate, directory.resolve("cert.pem"));
                copyToTemporaryFile(key, directory.resolve("key.pem"));
                builder.setting("cert-file", directory.resolve("cert.pem").toString());
                builder.setting("key-file", directory.resolve("key.pem").toString());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot copy the test certificate", failure);
        }
    }

    /** Many tests stop their cluster and never close it, so the file is deleted when the JVM exits. */
    private static void copyToTemporaryFile(InputStream content, Path file) throws IOException {
        Files.copy(content, file);
        file.toFile().deleteOnExit();
    }

    private static @Nullable InputStream resource(String path) {
        ClassLoader tests = Thread.currentThread().getContextClassLoader();
        return (tests == null ? EmbeddedCluster.class.getClassLoader() : tests).getResourceAsStream(path);
    }

    @Override
    public void stop() {
        members.forEach(EtcdContainer::stop);
    }

    @Override
    public synchronized void close() {
        if (started != null) {
            started.close();
            started = null;
        }
        if (certificates != null) {
            try {
                Files.deleteIfExists(certificates.resolve("cert.pem"));
                Files.deleteIfExists(certificates.resolve("key.pem"));
                Files.deleteIfExists(certificates);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot delete " + certificates, failure);
            }
            certificates = null;
        }
    }

    @Override
    public void restart() {
        stop();
        start();
    }

    @Override
    public void restart(long delay, TimeUnit unit) throws InterruptedException {
        stop();
        unit.sleep(delay);
        start();
    }

    @Override
    public String clusterName() {
        return name;
    }

    @Override
    public List<URI> clientEndpoints() {
        return members.stream().map(EtcdContainer::clientEndpoint).toList();
    }

    @Override
    public List<URI> peerEndpoints() {
        return members.stream().map(EtcdContainer::peerEndpoint).toList();
    }

    @Override
    public List<EtcdContainer> containers() {
        return members;
    }
}
