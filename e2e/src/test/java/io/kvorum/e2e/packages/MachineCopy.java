package io.kvorum.e2e.packages;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/**
 * This machine once more, with a systemd of its own and without a network. What is installed, changed and deleted there is thrown away with
 * it. It needs root.
 */
final class MachineCopy implements AutoCloseable {
    private static final String PATH = "PATH=/usr/sbin:/usr/bin:/sbin:/bin";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Path folder;
    private final ChildProcess machine;
    private final long systemd;
    private int commands;

    /**
     * Skips the calling test where no such copy can be made.
     *
     * @param folder on a disk, for the changes
     * @param files that are put into the copy's folder {@code /packages}
     */
    MachineCopy(Path folder, List<Path> files) throws IOException {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")), "only root can copy a machine");
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/lib/systemd/systemd")), "systemd is not installed");
        Assumptions.assumeTrue(
                Files.isDirectory(Path.of("/sys/fs/cgroup/systemd"))
                        && Files.isDirectory(Path.of("/sys/fs/cgroup/unified")),
                "control groups are not mounted in systemd's hybrid way, the only one that was tried");
        List.of("unshare", "nsenter", "ip", "dpkg").forEach(Programs::require);
        this.folder = folder;
        Path packages = Files.createDirectories(folder.resolve("changes/packages"));
        for (Path file : files) {
            Files.copy(file, packages.resolve(file.getFileName()));
        }
        Path script = Path.of("src/test/resources/packages/machine.sh").toAbsolutePath();
        machine = ChildProcess.start(
                List.of("bash", script.toString(), folder.toString()), folder, folder.resolve("machine.log"), Map.of());
        try {
            systemd = Await.answer(LIMIT, () -> "systemd does not start: " + machine.log(), this::bootedSystemd);
        } catch (RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    private Optional<Long> bootedSystemd() {
        return ProcessHandle.of(machine.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .map(ProcessHandle::pid)
                .filter(MachineCopy::isBootedSystemd)
                .findFirst();
    }

    /** What it starts has other names, and may see less of the copy. */
    private static boolean isBootedSystemd(long pid) {
        Path process = Path.of("/proc/" + pid);
        try {
            return "systemd".equals(Files.readString(process.resolve("comm")).strip())
                    && Files.exists(process.resolve("root/run/copy-of-a-machine"))
                    && Files.exists(process.resolve("root/run/systemd/private"));
        } catch (IOException ended) {
            return false;
        }
    }

    /** Runs a command of the shell as root, and gives what it prints; fails if the command does. */
    String run(String command) {
        // The package builds its startup cache under nice, and would get almost no CPU time beside other tests.
        List<String> line = new ArrayList<>(List.of("nice", "-n", "-10", "nsenter", "--target=" + systemd));
        line.addAll(List.of("--mount", "--uts", "--ipc", "--net", "--pid"));
        line.addAll(List.of("env", "-i", PATH, "DEBIAN_FRONTEND=noninteractive", "bash", "-c", command));
        Path log = folder.resolve("command-" + ++commands + ".log");
        try (ChildProcess process = ChildProcess.start(line, folder, log, Map.of())) {
            if (!process.endsWithin(LIMIT) || process.exitStatus() != 0) {
                throw new AssertionError(command + " has failed:\n" + process.log());
            }
            return process.log().strip();
        }
    }

    @Override
    public void close() {
        try {
            if (machine.isAlive()) {
                machine.stop();
            }
            Files.deleteIfExists(folder.resolve("machine.log"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
