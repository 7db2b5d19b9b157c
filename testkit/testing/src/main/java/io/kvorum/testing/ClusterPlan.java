package io.kvorum.testing;

import io.kvorum.client.TlsOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the members of one cluster, without starting them, and the network between them. */
final class ClusterPlan {
    /**
     * How members that are child processes are started.
     *
     * @param command the program and its arguments before the server's flags; empty for members in this JVM
     * @param environment returns additional environment variables, given the server's flags
     */
    record Program(List<String> command, Function<List<String>, Map<String, String>> environment) {}

    private final ClusterDirectory home;
    private final Map<String, String> settings;
    private final Program program;
    private final Optional<Path> certificate;
    private final Optional<String> rootPassword;
    private final Network embedded = new Network();
    private final ProxiedNetwork proxied = new ProxiedNetwork();
    private final MovableClock clock = new MovableClock();
    private final List<TestMember> founders = new CopyOnWriteArrayList<>();

    /**
     * @param settings for all members, by flag name, in the order in which they are passed
     * @param certificate the certificate for the client ports, which the settings also name; empty without TLS
     * @param rootPassword empty if authentication is disabled
     */
    ClusterPlan(
            ClusterDirectory home,
            Map<String, String> settings,
            Program program,
            Optional<Path> certificate,
            Optional<String> rootPassword) {
        this.home = home;
        this.settings = settings;
        this.program = program;
        this.certificate = certificate;
        this.rootPassword = rootPassword;
    }

    static String initialCluster(List<TestMember> members) {
        return members.stream()
                .map(member -> member.name() + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
    }

    Faults network() {
        return program.command().isEmpty() ? embedded : proxied;
    }

    /** Returns the clock of members in this JVM. */
    MovableClock clock() {
        return clock;
    }

    /** Creates a member that is listed in every member's {@code initial-cluster}. */
    TestMember founder(String name, List<String> flags) {
        MemberFiles files = new MemberFiles(home.path(), name);
        TestMember founder = program.command().isEmpty() && flags.isEmpty()
                ? new TestMember(
                        files,
                        new EmbeddedMember(
                                files, home.temporary(), embedded, clock, certificate.isPresent(), this::withFounders),
                        embedded)
                : process(name, flags);
        founders.add(founder);
        return founder;
    }

    TestMember process(String name, List<String> flags) {
        if (program.command().isEmpty()) {
            throw new UnsupportedOperationException(
                    "added members and members with flags must be child processes; call processes() on the builder");
        }
        MemberFiles files = new MemberFiles(home.path(), name);
        Optional<TlsOptions> tls = certificate.map(TlsOptions.usual()::withAuthorities);
        Supplier<List<String>> all = () -> Stream.concat(
                        withFounders().entrySet().stream().map(one -> "--" + one.getKey() + "=" + one.getValue()),
                        flags.stream())
                .toList();
        return new TestMember(files, new ProcessMember(files, program, proxied, tls, rootPassword, all), proxied);
    }

    private Map<String, String> withFounders() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("initial-cluster", initialCluster(founders));
        all.putAll(settings);
        return all;
    }
}
