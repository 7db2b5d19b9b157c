package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All members restart with new addresses in their flags. The operator then follows "Changing addresses" in docs/cluster.md. */
final class NewAddressesIT {
    private static final String WARNING = "differs from this member's stored peer URLs";
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final List<Member> members = new ArrayList<>();
    private int commands;

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        members.forEach(member -> member.process.close());
    }

    @Test
    @Tag("deep")
    void theWarningLeadsToAWorkingClusterWithTheOldAddresses() throws IOException {
        moveWithTheOldAddresses();

        for (Member member : members) {
            assertThat(ctl(member, "get first --print-value-only")).isEqualToIgnoringNewLines("1");
        }
    }

    @Test
    @Tag("deep")
    void theWarningLeadsToAWorkingClusterWithAndWithoutTheOldAddresses() throws IOException {
        moveWithTheOldAddresses();

        // The first member misses a write, so the choice of the survivor matters.
        members.get(0).process.stop();
        ctl(members.get(1), "put second 2");
        moveAll();
        rebuildFromTheLongestLog();
        for (Member member : members) {
            assertThat(ctl(member, "get first z --print-value-only")).isEqualToIgnoringNewLines("12");
            assertThat(ctl(member, "member list")).contains(member.peerUrl).doesNotContain("true");
        }
    }

    private void moveWithTheOldAddresses() throws IOException {
        PackagedServer.require();
        for (String name : List.of("n1", "n2", "n3")) {
            members.add(new Member(name));
        }
        startAll();
        ctl(members.get(0), "put first 1");

        List<String> old = moveAll();
        for (int i = 0; i < members.size(); i++) {
            members.get(i).peerUrl = old.get(i);
        }
        startAll();
        assertThat(members).noneMatch(member -> member.process.log().contains(WARNING));
        for (Member member : members) {
            member.peerUrl = freeUrl();
            updatePeerUrl(member);
            member.process.stop();
            member.start();
            member.process.awaitServing();
            assertThat(member.process.log()).doesNotContain(WARNING);
        }
    }

    /** Leaves the members stopped, and returns their previous peer URLs. */
    private List<String> moveAll() {
        List<String> old = members.stream().map(member -> member.peerUrl).toList();
        members.forEach(Member::kill);
        members.forEach(member -> member.peerUrl = freeUrl());
        members.forEach(Member::start);
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            Await.until(LIMIT, member.process::log, () -> member.process.log().contains(WARNING));
            assertThat(member.process.log().lines().filter(line -> line.contains(WARNING)))
                    .singleElement()
                    .asString()
                    .contains("WARN", member.peerUrl, old.get(i), "'Changing addresses' in docs/cluster.md");
        }
        members.forEach(member -> member.process.stop());
        return old;
    }

    private void rebuildFromTheLongestLog() throws IOException {
        Member survivor = members.stream()
                .map(member -> Map.entry(member, lastEntry(member)))
                .max(Map.Entry.comparingByValue(
                        Comparator.comparingLong(Position::term).thenComparingLong(Position::index)))
                .orElseThrow()
                .getKey();
        survivor.start("--force-new-cluster");
        survivor.process.awaitServing();
        updatePeerUrl(survivor);
        survivor.process.stop();
        survivor.start();
        survivor.process.awaitServing();
        for (Member member : members) {
            if (!member.equals(survivor)) {
                Files.move(member.data, member.data.resolveSibling("old"));
                String added = ctl(survivor, "member add " + member.name + " --learner --peer-urls=" + member.peerUrl);
                member.start(
                        "--initial-cluster="
                                + find("ETCD_INITIAL_CLUSTER=\"(.*)\"", added).group(1),
                        "--initial-cluster-state=existing");
                member.process.awaitServing();
                ctl(
                        survivor,
                        "member promote " + find("Member +(\\w+) added", added).group(1));
            }
        }
    }

    private record Position(long term, long index) {}

    private Position lastEntry(Member member) {
        String log = run("kvorumutl", List.of("inspect", member.data.toString(), "log"))
                .orElseThrow();
        MatchResult last = find("(?s).*entry: index (\\d+), term (\\d+)", log);
        return new Position(Long.parseLong(last.group(2)), Long.parseLong(last.group(1)));
    }

    private void updatePeerUrl(Member member) {
        String id = find("(\\w+),? +started,? +" + member.name, ctl(member, "member list"))
                .group(1);
        ctl(member, "member update " + id + " --peer-urls=" + member.peerUrl);
    }

    private void startAll() {
        members.forEach(Member::start);
        members.forEach(member -> member.process.awaitServing());
    }

    /** Retries, because a membership change is refused until the previous one has settled. */
    private String ctl(Member member, String command) {
        List<String> arguments = List.of((command + " --endpoints=" + member.endpoint).split(" ", -1));
        return Await.answer(LIMIT, () -> command + "\n" + member.process.log(), () -> run("kvorumctl", arguments));
    }

    private Optional<String> run(String tool, List<String> arguments) {
        List<String> command = new ArrayList<>(arguments);
        command.add(0, PackagedServer.HOME.resolve("bin").resolve(tool).toString());
        Path log = directory.resolve("command-" + ++commands + ".log");
        try (ChildProcess process =
                ChildProcess.start(command, directory, log, Map.of("JAVA_HOME", System.getProperty("java.home")))) {
            return process.exitStatus() == 0 ? Optional.of(process.log()) : Optional.empty();
        }
    }

    private static MatchResult find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().findFirst().orElseThrow(() -> new AssertionError(text));
    }

    private static String freeUrl() {
        return "http://127.0.0.1:" + ServerProcess.freePort();
    }

    private final class Member {
        private final String name;
        private final Path data;
        private final ServerProcess process;
        private final String endpoint = freeUrl();
        private String peerUrl = freeUrl();

        Member(String name) throws IOException {
            this.name = name;
            this.data = directory.resolve(name).resolve("data");
            this.process = ServerProcess.in(Files.createDirectories(directory.resolve(name)));
        }

        void start(String... more) {
            List<String> flags = new ArrayList<>(List.of(
                    "--name=" + name,
                    "--data-dir=" + data,
                    "--listen-client-urls=" + endpoint,
                    "--advertise-client-urls=" + endpoint,
                    "--listen-peer-urls=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl,
                    members.stream()
                            .map(member -> member.name + "=" + member.peerUrl)
                            .collect(Collectors.joining(",", "--initial-cluster=", "")),
                    "--warm-up=0s",
                    "--prepare-after=0s"));
            flags.addAll(List.of(more));
            process.run(flags);
        }

        void kill() {
            if (process.isAlive()) {
                process.kill();
            }
        }
    }
}
