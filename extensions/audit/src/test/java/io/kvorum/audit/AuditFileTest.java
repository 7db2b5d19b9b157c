package io.kvorum.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class AuditFileTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedRuntime runtime = new SimulatedRuntime(simulation, "member", Path.of("unused"));

    @Test
    void linesDroppedForASlowDiskAreCountedWhereTheyAreMissing(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("audit");
        try (AuditLog log = AuditLog.open(file, runtime)) {
            for (int i = 0; i < 10; i++) {
                log.add("x".repeat(1 << 20) + "\n");
            }
            simulation.settle();
            log.add("after\n");
        }

        List<String> lines = Files.readAllLines(file);
        assertThat(lines).hasSize(9);
        assertThat(lines.subList(7, 9)).containsExactly("{\"lost\":3}", "after");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCannotReadTheFileBeforeOrAfterARotation(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("audit");
        try (AuditLog log = AuditLog.open(file, runtime)) {
            log.add("before\n");
            simulation.settle();
            Files.write(file, new byte[0]); // As logrotate's copytruncate does.
            log.add("after\n");
        }
        assertThat(file).hasContent("after");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        AuditLog.open(file, runtime).close();
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskOnlyLosesLines() throws IOException {
        try (AuditLog log = AuditLog.open(Path.of("/dev/full"), runtime)) {
            log.add("a line\n");
            simulation.settle();
            assertThat(runtime.metrics().count("kvorum_audit_lines_lost_total")).isEqualTo(1);
            assertThat(runtime.halted()).isNull();
        }
    }
}
