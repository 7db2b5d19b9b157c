package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program as people start it: by its launcher, and by a link with the name etcdctl. */
@Tag("smoke")
final class LauncherIT {
    private static final Path PROGRAM = PackagedServer.HOME.resolve("bin/kvorumctl");

    @TempDir
    Path directory;

    private record Result(String output, int status) {}

    private static Result run(String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Result(output, process.exitValue());
    }

    @Test
    void aLinkNamedEtcdctlIsExact() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("etcdctl"), PROGRAM);
        assertThat(run(link.toString(), "version").output()).isEqualTo("etcdctl version: 3.7.1\nAPI version: 3.7\n");
        assertThat(run(link.toString(), "put", "--from-file=x", "y").output())
                .startsWith("Error: unknown flag: --from-file\n");
        assertThat(run(PROGRAM.toString(), "gte").output())
                .isEqualTo("Error: unknown command \"gte\" for \"kvorumctl\"; did you mean get?\n");
    }

    @Test
    void aDirectoryThatLinksToTheLaunchersKeepsItsOwnOptions() throws Exception {
        Path bin = Files.createSymbolicLink(directory.resolve("bin"), PROGRAM.resolveSibling("."));
        Files.writeString(Files.createDirectory(directory.resolve("conf")).resolve("jvm.options"), "its own\n");

        assertThat(run(bin.resolve("kvorum").toString(), "--version").output()).contains("\"its own\"");
    }

    /** Any bytes, whatever the locale; and a reader that goes early, of which nothing is said. */
    @Test
    void bytesAndPipesAreThoseOfTheShell() throws Exception {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String endpoints = " --endpoints=" + servers.inMemory().clientEndpoint()
                    + " --dial-timeout=90s --command-timeout=90s ";
            String put = "\"$0\" put k \"$(printf '\\303\\251\\377?')\"" + endpoints;
            if (!Files.exists(Path.of("/proc/self/cmdline"))) {
                // Only /proc has the raw bytes of the arguments.
                assertThat(run("sh", "-c", put, PROGRAM.toString()).output())
                        .contains("pass values on standard input instead");
                put = "printf '\\303\\251\\377?' | \"$0\" put k" + endpoints;
            }
            String line =
                    put + "&& \"$0\" get k --hex" + endpoints + "&& \"$0\" get --prefix ''" + endpoints + "| true";
            assertThat(run("sh", "-c", line, PROGRAM.toString()).output())
                    .isEqualTo("OK\n\\x6b\n\\xc3\\xa9\\xff\\x3f\n");
        }
    }

    @Test
    void aClosedStandardInputIsNeitherAValueNorAPassword() throws Exception {
        for (String arguments : List.of(
                "put k", "put k --from-file=-", "put k --from-file=/dev/stdin", "user add u --interactive=false")) {
            Result result = run(
                    "sh",
                    "-c",
                    "\"$0\" --endpoints=127.0.0.1:" + ServerProcess.freePort() + " " + arguments + " <&-",
                    PROGRAM.toString());
            assertThat(result.status()).as(result.output()).isEqualTo(128);
        }
    }

    @Test
    void theServerExplainsALatin1FileName() throws Exception {
        String line = "\"$0\" --print-config --config-file=\"$(printf 'caf\\351.yml')\"";
        assertThat(run("sh", "-c", line, PROGRAM.resolveSibling("kvorum").toString())
                        .output())
                .contains("argument 2 is not valid UTF-8");
    }

    /** This Java builds the startup cache until the pipeline has ended, or for a minute. */
    @Test
    void aPipeDoesNotWaitForTheStartupCache() throws Exception {
        Files.createDirectories(directory.resolve("home/lib"));
        Files.createDirectories(directory.resolve("jdk/bin"));
        Path java = Files.writeString(directory.resolve("jdk/bin/java"), """
                #!/bin/sh
                case $* in *Rehearsal*) ;; *) exec echo done ;; esac
                while [ $((seconds += 1)) -le 60 ]; do [ -d running ] || exit 1; sleep 1; done
                : >waited
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        String line = "cd \"$0\" && cp -R \"$1/bin\" \"$1/conf\" home && mkdir running"
                + " && JAVA_HOME=$PWD/jdk home/bin/kvorumctl version | cat; rmdir running";

        assertThat(run("sh", "-c", line, directory.toString(), PackagedServer.HOME.toString())
                        .output())
                .isEqualTo("done\n");
        assertThat(directory.resolve("waited")).doesNotExist();
    }

    @Test
    void prepareWithHelpPrintsItsUsage() throws Exception {
        for (String name : List.of("kvorum", "kvorumctl", "kvorumutl")) {
            Result result = run(PROGRAM.resolveSibling(name).toString(), "prepare", "--help");
            assertThat(result.output()).startsWith("Usage: " + name + " prepare");
            assertThat(result.status()).isZero();
        }
    }

    @Test
    void prepareRefusesAnArgument() throws Exception {
        for (String name : List.of("kvorumctl", "kvorumutl")) {
            Result result = run(PROGRAM.resolveSibling(name).toString(), "prepare", "extra");
            assertThat(result.output()).contains("too many arguments");
            assertThat(result.status()).isEqualTo(128);
        }
    }

    @Test
    void onlySavingASnapshotUsesTheC2Compiler() throws Exception {
        String line = "KVORUMCTL_JAVA_OPTS='-XX:+PrintCommandLineFlags -version' \"$0\" --endpoints=a ";

        assertThat(run("sh", "-c", line + "snapshot save a.db", PROGRAM.toString())
                        .output())
                .contains("-XX:TieredStopAtLevel=4");
        assertThat(run("sh", "-c", line + "get snapshot", PROGRAM.toString()).output())
                .contains("-XX:TieredStopAtLevel=1");
    }

    /** No class of a server: a command must not wait for what it does not need. */
    @Test
    void noServerIsOnTheClassPath() throws Exception {
        String launcher = Files.readString(PROGRAM);
        assertThat(launcher)
                .doesNotContain("kvorum-engine")
                .doesNotContain("kvorum-distribution")
                .doesNotContain("/lib/*");
    }
}
