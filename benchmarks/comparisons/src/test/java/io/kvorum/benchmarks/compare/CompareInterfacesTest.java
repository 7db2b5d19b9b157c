package io.kvorum.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the table's scripts, which check their responses, against the packaged server and a real etcd. */
@Tag("slow")
final class CompareInterfacesTest {
    @TempDir
    Path directory;

    private final StringWriter table = new StringWriter();
    private final StringWriter progress = new StringWriter();

    @Test
    @Tag("deep")
    void eachRpcIsTimedOnBothServers() throws IOException {
        assertThat(run("--only=rpcs")).as(progress.toString()).isZero();

        for (Rpc<?, ?, ?> rpc : EtcdRpcs.ALL) {
            for (String api : rpc.paths().isEmpty() ? List.of("gRPC") : List.of("gRPC", "JSON")) {
                assertThat(table.toString())
                        .containsPattern("\\| " + api + " \\| " + rpc.method().getName() + "( \\| [0-9.,]+){3} \\|");
            }
        }
    }

    @Test
    @Tag("deep")
    @Timeout(1800)
    void theOtherGroupsPassTheirChecks() throws IOException {
        assertThat(run("--only=secured,encrypted,v2,client,commands,recovery,growth,load,young,cluster"))
                .as(progress.toString())
                .isZero();

        assertThat(table.toString())
                .contains(
                        "| JSON, secured | Put |",
                        "| gRPC, encrypted | Put |",
                        "| v2 | set |",
                        "| Java client | lock and unlock |",
                        "| kvorumctl | make-mirror |",
                        "| kvorumutl | archive restore |",
                        "| growth | list N leases |",
                        "| load | put1000, CPU time |",
                        "| young member | idle, CPU time per second |",
                        "| three members | syncs of 120 ms: p99 of reads beside writes |");
    }

    @Test
    @Tag("deep")
    void aGroupThatFailsDoesNotStopTheNextOne() throws IOException {
        assertThat(run("--only=v2,client", "--etcd-v2=" + directory.resolve("missing")))
                .isEqualTo(1);

        assertThat(progress.toString()).contains("failed: v2: ", "cannot start etcd-v2");
        assertThat(table.toString()).contains("| Java client | put |");
    }

    private int run(String... options) throws IOException {
        Path etcd = Path.of(System.getProperty("kvorum.etcd37", ""));
        assumeTrue(Files.isRegularFile(etcd), "needs -Dkvorum.etcd37");
        List<String> arguments = new ArrayList<>(List.of(
                "--kvorum=" + packagedServer(),
                "--etcd=" + etcd.getParent(),
                "--directory=" + directory,
                "--scale=0.005",
                "--rounds=1",
                "--seconds=0"));
        arguments.addAll(List.of(options));
        return new CompareInterfaces(new PrintWriter(table, true), new PrintWriter(progress, true))
                .execute(arguments.toArray(String[]::new));
    }

    private static Path packagedServer() throws IOException {
        try (Stream<Path> built = Files.list(Path.of("../../distribution/target"))) {
            return built.map(folder -> folder.resolve("bin").toAbsolutePath())
                    .filter(bin -> Files.isExecutable(bin.resolve("kvorum")))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
