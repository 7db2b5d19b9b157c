package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;
import static java.net.http.HttpClient.Version.HTTP_1_1;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.kvorum.client.TlsOptions;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.SmallDisk;
import io.kvorum.testing.FreePorts;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cluster as its operator sees it: processes, disks, metrics and logs. */
final class Members implements AutoCloseable {
    /** Below this, the manual allows a member to stall. */
    private static final long HEALTHY_FREE_BYTES = 40L * MIB;

    /** More than any seed writes. */
    static final int ROOMY_DISK_MIB = 2048;

    /** The user other than root. It may use the writers' keys. */
    static final String USER = "app";

    final Path directory;
    final Path logs;
    final HttpClient http;
    final TestCluster cluster;
    final ChannelCredentials credentials;
    final Map<String, SmallDisk> smallDisks = new ConcurrentHashMap<>();
    final List<String> logsOfKilled = new ArrayList<>();
    /** The members to which an accident is happening. */
    final Set<TestMember> troubled = ConcurrentHashMap.newKeySet();

    private final Map<String, String> metricsUrls = new ConcurrentHashMap<>();

    /** Each metric is the sum of its series. All are 0 if the member does not respond. */
    record Metrics(String page) {
        double of(String name) {
            var series = Pattern.compile("\n" + name + "(?:\\{.*})? (\\S+)").matcher(page);
            var values = series.results().map(one -> one.group(1));
            return values.mapToDouble(Double::parseDouble).sum();
        }
    }

    /** Starts the members. Skips the seed if it needs a small disk, and this user may not mount one. */
    Members(Conditions conditions, Installation installation, Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        logs = Path.of("target/stress/seed-" + conditions.seed() + ".log").toAbsolutePath();
        Conditions.Machine machine = conditions.machine();
        Conditions.Settings settings = conditions.settings();
        // C2 pays only in long runs. In short ones, its threads would take the few real cores.
        String options = "-Xmx%dm -XX:ActiveProcessorCount=%d -XX:TieredStopAtLevel=1 %s"
                .formatted(machine.heapMib(), machine.cores(), installation.javaOptions());
        var variables = new HashMap<>(PackagedServer.variables());
        variables.put("KVORUM_JAVA_OPTS", options);
        TestCluster.Builder builder = TestCluster.of(settings.members())
                .directory(directory)
                .program(installation.home().resolve("bin/kvorum"))
                .environment(flags -> variables)
                .setting("watch-progress-notify-interval", "200ms")
                .setting("prepare-after", "0s");
        for (int number = 1; number <= settings.members(); number++) {
            String name = "n" + number;
            metricsUrls.put(name, "http://127.0.0.1:" + FreePorts.next());
            List<String> flags = new ArrayList<>(conditions.server().flags());
            flags.add("--listen-metrics-urls=" + metricsUrls.get(name));
            flags.add("--wal-dir=" + (machine.logOnOwnDisk() ? directory.resolve(name + "-wal") : ""));
            builder.flags(number, flags.toArray(String[]::new));
            if (number <= machine.smallDisks()) {
                smallDisks.put(name, SmallDisk.mount(directory.resolve(name), machine.diskMib()));
            }
        }
        try {
            builder = settings.logins() ? builder.user(USER, USER, Data.WRITTEN.prefix()) : builder;
            cluster = (settings.tls() ? builder.tls() : builder).start();
        } catch (RuntimeException | AssertionError failure) {
            smallDisks.values().forEach(SmallDisk::close);
            throw failure;
        }
        File trusted = cluster.certificate().map(Path::toFile).orElse(null);
        credentials = trusted == null
                ? InsecureChannelCredentials.create()
                : TlsChannelCredentials.newBuilder().trustManager(trusted).build();
        var tls = TlsOptions.usual().withoutVerification().context();
        http = HttpClient.newBuilder().version(HTTP_1_1).sslContext(tls).build();
    }

    /** Returns the members that have not been lost for good. */
    List<TestMember> present() {
        return cluster.members();
    }

    /** Returns the matching lines of the members' logs, including those of killed processes. */
    Stream<String> logLines(String regex) {
        var all = Stream.concat(logsOfKilled.stream(), present().stream().map(TestMember::log));
        return all.flatMap(String::lines).filter(Pattern.compile(regex).asPredicate());
    }

    /** A member is healthy unless an accident or a completely full disk has hit it. Load is no excuse. */
    boolean isHealthy(TestMember member) {
        SmallDisk disk = smallDisks.get(member.name());
        boolean hasRoom = disk == null || disk.freeBytes() >= HEALTHY_FREE_BYTES;
        return hasRoom && member.isRunning() && !troubled.contains(member);
    }

    boolean hasHealthyMajority() {
        return present().stream().filter(this::isHealthy).count() > metricsUrls.size() / 2;
    }

    /**
     * Deletes the other program's files. If the member's own data has filled the disk, the manual tells the operator to enlarge it. In a
     * cluster, that can still happen later, because the other members accept writes.
     */
    void makeRoom() {
        for (SmallDisk disk : smallDisks.values()) {
            disk.makeRoom();
            if (metricsUrls.size() > 1 || disk.freeBytes() < HEALTHY_FREE_BYTES) {
                disk.resize(ROOMY_DISK_MIB);
            }
        }
    }

    Metrics metrics(TestMember member) {
        try {
            String url = metricsUrls.get(member.name()) + "/metrics";
            return new Metrics(troubled.contains(member) ? "" : Http.get(url).body());
        } catch (UncheckedIOException unreachable) {
            return new Metrics("");
        }
    }

    /** Kills the members, keeps their logs, and deletes their data. */
    @Override
    public void close() throws IOException {
        cluster.close();
        smallDisks.values().forEach(SmallDisk::close);
        Files.createDirectories(logs.getParent());
        Files.write(logs, logLines("").toList());
        MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
