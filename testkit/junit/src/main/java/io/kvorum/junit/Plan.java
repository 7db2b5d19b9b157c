package io.kvorum.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The cluster configuration that a {@link KvorumTest} describes. Identical configurations are equal. */
record Plan(int members, Lifetime lifetime, boolean onDisk, boolean tls, List<String> users, List<String> settings) {
    private static final int PARTS_OF_A_USER = 3;

    static Plan of(KvorumTest test) {
        return new Plan(
                test.members(),
                test.lifetime(),
                test.onDisk(),
                test.tls(),
                List.of(test.users()),
                List.of(test.settings()));
    }

    RunningCluster start() {
        KvorumCluster.Builder builder = KvorumCluster.of(members);
        if (!onDisk) {
            configure(builder);
            return new RunningCluster(builder.start(), () -> {});
        }
        Path directory = makeDirectory();
        try {
            // This WAL leaves no thread behind, and works with any JVM flags.
            configure(builder.directory(directory).setting("wal", "file"));
            return new RunningCluster(builder.start(), () -> delete(directory));
        } catch (RuntimeException | Error failure) {
            delete(directory);
            throw failure;
        }
    }

    private void configure(KvorumCluster.Builder builder) {
        if (tls) {
            builder.tls();
        }
        for (String user : users) {
            String[] parts = user.split(":", PARTS_OF_A_USER);
            if (parts.length < 2) {
                throw malformed("users", user, "name:password or name:password:prefix");
            }
            builder.user(parts[0], parts[1], parts.length < PARTS_OF_A_USER ? "" : parts[2]);
        }
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            if (parts.length < 2) {
                throw malformed("settings", setting, "name=value");
            }
            builder.setting(parts[0], parts[1]);
        }
    }

    private static IllegalArgumentException malformed(String element, String text, String form) {
        return new IllegalArgumentException("@KvorumTest(" + element + " = \"" + text + "\"): expected " + form);
    }

    private static Path makeDirectory() {
        try {
            return Files.createTempDirectory(
                    "kvorum-test-" + ProcessHandle.current().pid() + "-");
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot create a directory for the cluster", failure);
        }
    }

    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot delete " + directory, failure);
        }
    }
}
