package io.kvorum.benchmarks.performance;

import io.kvorum.benchmarks.profile.Method;
import io.kvorum.benchmarks.profile.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The profiles of several servers, by workload and round. */
final class Profiles {
    private final List<String> servers;
    private final Map<String, Map<String, List<Profile>>> byWorkload = new LinkedHashMap<>();

    /** @param servers the first one is the baseline */
    Profiles(List<String> servers) {
        this.servers = List.copyOf(servers);
    }

    void add(String workload, String server, Profile profile) {
        byWorkload
                .computeIfAbsent(workload, first -> new LinkedHashMap<>())
                .computeIfAbsent(server, first -> new ArrayList<>())
                .add(profile);
    }

    List<String> servers() {
        return servers;
    }

    /** In the order in which they were measured. */
    List<String> workloads() {
        return List.copyOf(byWorkload.keySet());
    }

    List<Profile> runs(String workload, String server) {
        return byWorkload.getOrDefault(workload, Map.of()).getOrDefault(server, List.of());
    }

    /**
     * All runs as one; empty if the server did not complete the workload. Medians of the runs would not add up, and would hide a call
     * that most runs do not make, such as a flush.
     */
    Optional<Profile> total(String workload, String server) {
        return runs(workload, server).stream().reduce(Profile::plus);
    }

    /** The methods that any server called in a workload. */
    List<Method> methods(String workload) {
        return servers.stream()
                .flatMap(server -> total(workload, server).stream())
                .flatMap(profile -> profile.methods().stream())
                .distinct()
                .sorted()
                .toList();
    }
}
