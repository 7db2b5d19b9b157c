package io.kvorum.e2e.packages;

import static io.kvorum.e2e.fixtures.PackagedServer.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workload tool's archive, unpacked beside the server's. */
@OnRequest
final class WorkloadPackageIT {
    /** The commands of docs/workloads.md. Without an etcd, the replay measures only Kvorum. */
    @Test
    void theWorkloadToolRecordsChecksAndReplays(@TempDir Path home) throws IOException {
        Shell shell = new Shell(home)
                .timeoutSeconds(600)
                .variable(
                        "SERVER", Packages.file("kvorum-" + VERSION + ".tar.gz").toString())
                .variable(
                        "TOOL",
                        Packages.file("benchmarks/workload-tool", "kvorum-workload-*.tar.gz")
                                .toString());
        PackagedServer.variables().forEach(shell::variable);
        shell.variable("VERSION", VERSION).variable("ETCD", "").succeed("""
            tar xf "$SERVER"
            tar xf "$TOOL"
            cd "kvorum-workload-$VERSION"
            grep picocli licenses/THIRD-PARTY.txt
            ls LICENSE NOTICE licenses/com.google.protobuf.txt""");
        List<String> commands = Page.of("docs/workloads.md")
                .blocks("sh")
                .get(0)
                .code()
                .lines()
                .map(line -> line.replaceFirst(" +#.*", ""))
                .toList();

        try (ServerProcess server =
                ServerProcess.packagedIn(home.resolve("kvorum-" + VERSION), home, "--prepare-after=0s")) {
            server.start();
            String record = commands.get(0).replace("http://127.0.0.1:2379", server.endpoint());
            shell.succeed("""
                PATH="$PWD/kvorum-workload-$VERSION/bin:$PWD/kvorum-$VERSION/bin:$PATH"
                kvorumctl prepare # or else it runs in the background, and may outlast the test
                coproc recorder { exec %s --listen=127.0.0.1:0; }
                pid=$recorder_PID
                exec 3<&"${recorder[0]}"
                proxy=$(sed -n '/^Recording to/{s/.* at \\([^ ,]*\\),.*/\\1/p;q;}' <&3)
                kvorumctl --command-timeout=60s --endpoints="$proxy" put key value
                kill $pid
                wait $pid
                %s --directory=servers > check.txt
                %s --directory=servers > replay.txt""".formatted(record, commands.get(1), commands.get(2)));
        }
        assertThat(home.resolve("check.txt")).content().contains("1 responses", "EQUAL");
        assertThat(home.resolve("replay.txt")).content().contains("| Put | 1 |", "| replay | rate/s |");
    }
}
