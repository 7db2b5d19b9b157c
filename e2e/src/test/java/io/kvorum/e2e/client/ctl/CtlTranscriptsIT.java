package io.kvorum.e2e.client.ctl;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.transcript.Step;
import io.kvorum.e2e.fixtures.transcript.Step.Output;
import io.kvorum.e2e.fixtures.transcript.Step.Run;
import io.kvorum.e2e.fixtures.transcript.TranscriptReader;
import io.kvorum.e2e.fixtures.transcript.TranscriptRunner;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What users of etcdctl 3.7.1 saw with etcd 3.7.1, seen with {@code kvorumctl} under the name etcdctl and this server. What differs
 * stands in {@code known-differences.txt}, with the reason; an entry for something that no longer differs fails, too.
 */
final class CtlTranscriptsIT {
    /** Line of the recording before which the values are written. */
    private static final int FULL_FROM = 47;

    /**
     * The second output that a step may have, by transcript and line. A single member lowers the cluster version within milliseconds of
     * {@code downgrade enable}, usually before the next command arrives; the recorded etcd had not done so yet.
     */
    private static final Map<String, Map<Integer, Output>> ALTERNATIVES = Map.of(
            "16-downgrade",
            Map.of(
                    65,
                    new Output("", "Error: etcdserver: invalid downgrade target version\n", "1"),
                    72,
                    new Output("""
                            [{"Endpoint":"127.0.0.1:13379","Status":{"header":{"cluster_id":<CLUSTER_ID_DEC>,\
                            "member_id":<MEMBER_ID_1_DEC>,"revision":1,"raft_term":<TERM>},"version":"3.7.1","dbSize":<NUM>,\
                            "leader":<MEMBER_ID_1_DEC>,"raftIndex":<NUM>,"raftTerm":<TERM>,"raftAppliedIndex":<NUM>,\
                            "dbSizeInUse":<NUM>,"storageVersion":"3.6.0","dbSizeQuota":2147483648,\
                            "downgradeInfo":{"enabled":true,"targetVersion":"3.6.0"}}}]
                            """, "", "0"),
                    78,
                    new Output("Downgrade cancel success, cluster version 3.6\n", "", "0")));

    @TempDir
    Path directory;

    /**
     * In their order: keys (T35–T46, T60–T108), transactions (T110–T127), watches (T140–T159), leases (T160–T178), locks and elections
     * (T180–T192), users and roles (T270–T315), what all commands have in common (T1–T34, T352–T357), more formats
     * (T47–T55).
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "01-kv",
                "02-txn",
                "03-watch",
                "04-lease",
                "05-lock",
                "06-elect",
                "07-auth",
                "07b-auth-first",
                "14-global",
                "18-formats"
            })
    void singleMember(String transcript) throws Exception {
        replay(transcript, step -> true);
    }

    /** T347–T351. */
    @Test
    void downgrade() throws Exception {
        replay("16-downgrade", step -> true);
    }

    /** T330–T334. */
    @Test
    void mirror() throws Exception {
        replay("12-make-mirror", step -> true);
    }

    /** T320–T327. What etcdutl does with the file is a matter of its own. */
    @Test
    void snapshot() throws Exception {
        replay(
                "11-snapshot",
                step -> step.line() < 115
                        && !(step instanceof Run run && run.command().contains("ls -la")));
    }

    /** T260–T263. The recorded server was full with ten values of 1 MB, at a quota of 16 MiB. */
    @Test
    void alarms() throws Exception {
        List<Step> steps = new ArrayList<>();
        for (Step step : steps(
                "10-alarm", step -> !(step instanceof Run run && run.command().startsWith("curl")))) {
            if (step.line() == FULL_FROM) {
                for (int i = 0; i < 10; i++) {
                    String fill = "head -c 1000000 /dev/zero | tr \"\\0\" x | etcdctl put fill" + i;
                    steps.add(new Run(FULL_FROM, fill, "", new Output("OK\n", "", "0")));
                }
            }
            steps.add(step);
        }
        replay("10-alarm", steps, Map.of("16777216", "10800000"), "quota-backend-bytes", "10800000");
    }

    /** T31: certificates of members and clients, and users by the names in them. */
    @Test
    void tls() throws Exception {
        TestAuthority authority = new TestAuthority("authority");
        Path files = Files.createDirectories(directory.resolve("commands/tls"));
        authority.own().writeCertificate(files.resolve("ca.crt"));
        for (String name : List.of("server", "root", "alice")) {
            IssuedCertificate issued = authority.issue(name, "127.0.0.1", "localhost");
            issued.writeCertificate(files.resolve(name + ".crt"));
            issued.writeKey(files.resolve(name + ".key"));
        }
        String url = "https://127.0.0.1:" + ServerProcess.freePort();
        replay(
                "13-tls",
                steps(
                        "13-tls",
                        step -> !(step instanceof Run run && run.command().startsWith("curl"))),
                Map.of(),
                "listen-client-urls",
                url,
                "advertise-client-urls",
                url,
                "cert-file",
                files.resolve("server.crt").toString(),
                "key-file",
                files.resolve("server.key").toString(),
                "trusted-ca-file",
                files.resolve("ca.crt").toString(),
                "client-cert-auth",
                "true");
    }

    /** T335–T346, but for what measures for minutes. */
    @Test
    void checks() throws Exception {
        replay(
                "15-check",
                step -> !(step instanceof Run run
                        && (run.command().contains("perf.err") || run.command().contains("scale.err"))));
    }

    @Test
    void watchProgress() throws Exception {
        replay("03b-watch-progress", step -> true, "watch-progress-notify-interval", "1s");
    }

    private void replay(String transcript, Predicate<Step> selection, String... settings) throws Exception {
        replay(transcript, steps(transcript, selection), Map.of(), settings);
    }

    private static List<Step> steps(String transcript, Predicate<Step> selection) {
        return TranscriptReader.read("v3.7/" + transcript).stream()
                .filter(selection)
                .map(Step::withLongerLife)
                .flatMap(KnownDifferences::withRecordedEffect)
                .toList();
    }

    private void replay(String transcript, List<Step> steps, Map<String, String> here, String... settings)
            throws Exception {
        Path commands = Files.createDirectories(directory.resolve("commands"));
        try (Kvorum source = member("n1", "tok-1", settings);
                Kvorum destination = member("m1", "tok-2")) {
            Map<String, String> all = new HashMap<>(here);
            all.put("127.0.0.1:13379", address(source));
            all.put("127.0.0.1:18379", address(destination));
            all.put("127.0.0.1:19999", "127.0.0.1:" + ServerProcess.freePort());
            boolean isSecure = source.clientEndpoint().startsWith("https");
            try (TranscriptRunner runner = InProcessLauncher.runner(
                    commands,
                    all,
                    () -> isSecure ? 0 : Http.metric(source.clientEndpoint(), "etcd_debugging_mvcc_watcher_total"))) {
                runner.endpoints(isSecure ? source.clientEndpoint() : address(source))
                        .allow(ALTERNATIVES.getOrDefault(transcript, Map.of()));
                KnownDifferences.of(transcript).compare(runner.differences(steps));
            }
        }
    }

    static String address(Kvorum server) {
        return server.clientEndpoint().replaceFirst(".*://", "");
    }

    /** The founding settings are those of the recording, so that even ids in protobuf output are the same. */
    static Kvorum member(String name, String token, String... settings) {
        String peerUrl = "http://127.0.0.1:13380";
        Kvorum.Builder builder = Kvorum.embedded()
                .inMemory()
                .port(ServerProcess.freePort())
                .setting("peer-transport", "none")
                .setting("name", name)
                .setting("initial-cluster-token", token)
                .setting("initial-advertise-peer-urls", peerUrl)
                .setting("initial-cluster", name + "=" + peerUrl);
        for (int i = 0; i < settings.length; i += 2) {
            builder.setting(settings[i], settings[i + 1]);
        }
        return builder.start();
    }
}
