package io.kvorum.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.process.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Short runs of the plug-in report's disk checks on the shipped plug-ins. {@code benchmarks/report --cuts=…} runs the long form. */
final class PluginReportIT {
    @TempDir
    Path directory;

    private Path plugins;

    @BeforeEach
    void linkPlugins() throws IOException {
        plugins = Files.createDirectory(directory.resolve("plugins"));
        for (String module : List.of("storage-rocksdb", "consensus-ratis")) {
            Files.createSymbolicLink(
                    plugins.resolve(module),
                    Path.of("..", module, "target", "plugin").toRealPath());
        }
    }

    @Test
    void theShippedPluginsSurviveAPowerCutDuringEachActivity() throws Exception {
        BenchmarkTool.assumePowerCuts();

        assertThat(report(
                        "--checks=power-cuts",
                        "--cuts=5",
                        "--seed=1",
                        "--file-systems=ext4",
                        "default=",
                        "ratis=--consensus=ratis"))
                .contains("power-cuts: passed. Power cuts of a single member: 10,");
        assertThat(report(
                        "--checks=power-cuts",
                        "--cuts=5",
                        "--seed=1",
                        "--file-systems=xfs",
                        "rocksdb=--storage=rocksdb --wal=file"))
                .contains("power-cuts: passed. Power cuts of a single member: 5,");
    }

    @Test
    void theDefaultPluginsSurviveSlowAndFullDisks() throws Exception {
        BenchmarkTool.assumePowerCuts();
        Programs.require("strace");

        assertThat(report("--checks=slow-disk,full-disk", "default="))
                .contains("slow-disk: passed", "full-disk: passed");
    }

    /** Projects that were generated before the report existed run this class with these arguments. */
    @Test
    void theComparisonOfEarlierProjectsStillRuns() throws Exception {
        String output = BenchmarkTool.run(
                directory,
                "compare.CompareParts",
                PackagedServer.HOME.resolve("bin/kvorum").toString(),
                Files.createDirectory(directory.resolve("none")).toString(),
                "default=",
                "mine=--wal=file",
                "--directory=" + directory,
                "--workloads=put1",
                "--rounds=1",
                "--seconds=0.2",
                "--warmup=0.1",
                "--no-empty-call");

        assertThat(output).contains("| mine vs. default |", "| put1 | failures | 0 | 0 |");
    }

    private String report(String... arguments) throws IOException, InterruptedException {
        Stream<String> fixed = Stream.of(
                "--launcher=" + PackagedServer.HOME.resolve("bin/kvorum"),
                "--plugins=" + plugins,
                "--output=" + directory);
        return BenchmarkTool.run(
                directory,
                "report.PluginReport",
                Stream.concat(fixed, Stream.of(arguments)).toArray(String[]::new));
    }
}
