package io.kvorum.benchmarks.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class TenfoldTest {
    @Test
    void anOperationThatFailsIsReportedAfterTheOthersHaveRun(@TempDir Path directory) {
        String etcd = System.getProperty("kvorum.etcd37", "");
        assumeTrue(Files.isRegularFile(Path.of(etcd)), "needs -Dkvorum.etcd37");
        // The queue's keys are stored in larger transactions than this server accepts.
        List<String> words = ServerCommand.memberWords(List.of(etcd), "--max-txn-ops=15");
        StringWriter progress = new StringWriter();
        ByteArrayOutputStream table = new ByteArrayOutputStream();
        Tenfold tenfold = new Tenfold(List.of("locks", "queue"), 0.001, new PrintWriter(progress, true));

        try (MeasuredServer server = new ServerCommand("etcd", 1, words, directory).start()) {
            assertThatThrownBy(() -> tenfold.run(List.of(server), new PrintStream(table, true, UTF_8)))
                    .hasMessageEndingWith("[queue on etcd]");
        }

        assertThat(progress.toString()).contains("too many operations in txn request");
        assertThat(table.toString(UTF_8))
                .contains("| pass a lock through N waiters | 1 → 10 |")
                .doesNotContain("queue", "leases");
    }
}
