package io.kvorum.testing;

import io.kvorum.client.TlsOptions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a cluster will consist of.
 *
 * @param settings for all members, by flag
 * @param program the command line of each member before its flags; empty for members in this JVM
 * @param certificate the certificate for the client ports, which the settings also name; empty without TLS
 */
record ClusterPlan(int size, Map<String, String> settings, List<String> program, Optional<Path> certificate) {
    ClusterPlan {
        settings = new LinkedHashMap<>(settings); // in the order given
    }

    /**
     * Creates the members without starting them.
     *
     * @param clock of members in this JVM
     * @param members gets them one by one, so that the caller can close them if the next one fails
     * @return the network between them
     */
    Faults prepare(ClusterDirectory home, MovableClock clock, List<TestMember> members) {
        Network embedded = new Network();
        ProxiedNetwork proxied = new ProxiedNetwork();
        Faults network = program.isEmpty() ? embedded : proxied;
        Supplier<Map<String, String>> all = () -> withFounders(members);
        for (int number = 1; number <= size; number++) {
            MemberFiles files = new MemberFiles(home.path(), "n" + number);
            MemberHost host = program.isEmpty()
                    ? new EmbeddedMember(files, home.temporary(), embedded, clock, certificate.isPresent(), all)
                    : new ProcessMember(
                            files, program, proxied, certificate.map(TlsOptions.usual()::withAuthorities), all);
            members.add(new TestMember(files.member(), host, network));
        }
        return network;
    }

    private Map<String, String> withFounders(List<TestMember> members) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(
                "initial-cluster",
                members.stream()
                        .map(member -> member.name() + "=" + member.peerUrl())
                        .collect(Collectors.joining(",")));
        all.putAll(settings);
        return all;
    }
}
