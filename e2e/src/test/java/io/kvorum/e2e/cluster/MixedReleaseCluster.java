package io.kvorum.e2e.cluster;

import io.kvorum.server.process.LastRelease;
import io.kvorum.server.process.PackagedServer;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A cluster with the default plug-ins, each of whose members runs either the {@link LastRelease} or this build. */
public final class MixedReleaseCluster implements AutoCloseable {
    /** The server that a member runs. */
    public enum Build {
        OLDER_RELEASE,
        LAST_RELEASE,
        CURRENT;

        private Path home() {
            if (this != CURRENT) {
                return this == LAST_RELEASE ? LastRelease.home() : LastRelease.olderHome();
            }
            PackagedServer.require();
            return PackagedServer.launcher().orElseThrow().getParent().getParent();
        }
    }

    private static final String NAME_FLAG = "--name=";
    private static final String HOME_VARIABLE = "SERVER_HOME";

    /** The installation of each member's next start, by the member's name. */
    private final Map<String, Path> homes = new ConcurrentHashMap<>();

    private final Map<String, String> environment;
    private final TestCluster cluster;

    private MixedReleaseCluster(Path directory, Map<String, String> environment, List<Build> builds)
            throws IOException {
        this.environment = environment;
        // The first call may build the startup cache, which would be much slower beside a running cluster.
        Build.CURRENT.home();
        for (int i = 0; i < builds.size(); i++) {
            homes.put("n" + (i + 1), builds.get(i).home());
        }
        // The test kit runs one program for all members, so this script selects the launcher.
        Path program = Files.writeString(
                directory.resolve("launcher"), "#!/bin/sh\nexec \"$" + HOME_VARIABLE + "/bin/kvorum\" \"$@\"\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        cluster = Clusters.of(builds.size())
                .directory(directory)
                .program(program)
                .environment(this::variables)
                .start();
    }

    /** Starts one member for each build, and blocks until all are ready. Skips the calling test if the last release is missing. */
    public static MixedReleaseCluster start(Path directory, Build... builds) throws IOException {
        return start(directory, Map.of(), builds);
    }

    /** The same with other values for some environment variables. */
    public static MixedReleaseCluster start(Path directory, Map<String, String> environment, Build... builds)
            throws IOException {
        MixedReleaseCluster mixed = new MixedReleaseCluster(directory, environment, List.of(builds));
        try {
            for (int i = 0; i < builds.length; i++) {
                assertRuns(mixed.cluster.member(i + 1), builds[i]);
            }
            return mixed;
        } catch (RuntimeException | AssertionError failure) {
            mixed.close();
            throw failure;
        }
    }

    /** Returns the cluster. A member that is restarted through it keeps its build; one that is added runs this build. */
    public TestCluster cluster() {
        return cluster;
    }

    /** Stops a member gracefully, restarts it on its data with the given build, and blocks until it is ready. */
    public void restart(TestMember member, Build build) {
        member.stop();
        homes.put(member.name(), build.home());
        member.start();
        assertRuns(member, build);
    }

    private static void assertRuns(TestMember member, Build build) {
        LastRelease.assertRunsFrom(build.home(), member.process().pid());
    }

    private Map<String, String> variables(List<String> flags) {
        String name = flags.stream()
                .filter(flag -> flag.startsWith(NAME_FLAG))
                .findFirst()
                .orElseThrow()
                .substring(NAME_FLAG.length());
        Map<String, String> variables = new HashMap<>(PackagedServer.variables());
        variables.putAll(environment);
        variables.put(
                HOME_VARIABLE,
                homes.computeIfAbsent(name, added -> Build.CURRENT.home()).toString());
        return variables;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
