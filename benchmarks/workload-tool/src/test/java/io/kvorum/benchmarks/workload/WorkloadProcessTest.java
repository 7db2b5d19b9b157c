package io.kvorum.benchmarks.workload;

import static io.kvorum.benchmarks.recorder.Proxied.call;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recorder.Proxied;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.replay.ScriptedRecording;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What only a process shows: its environment, signals and a small heap. */
@Tag("slow")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WorkloadProcessTest {
    private final List<ProcessHandle> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    private Process start(Map<String, String> environment, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dkvorum.testing.ports=" + System.getProperty("kvorum.testing.ports", "11000-30999"),
                "-cp",
                System.getProperty("java.class.path"),
                WorkloadCommand.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.add(process.toHandle());
        return process;
    }

    /** Checks with a Kvorum on the PATH that saves its environment and some data, and never responds. */
    private Process startCheck() throws IOException {
        Path launcher = Files.createDirectory(directory.resolve("my bin")).resolve("kvorum");
        Files.writeString(launcher, """
                #!/bin/sh
                for word; do case $word in --data-dir=*) data=${word#*=} ;; esac; done
                mkdir -p "$data" && echo secret > "$data/db"
                env > "$0.new" && mv "$0.new" "$0.env"
                exec sleep 600
                """);
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        Path recording = ScriptedRecording.write(directory.resolve("recording"), "start", Completeness.COMPLETE);
        Process check = start(
                Map.of(
                        "PATH",
                        launcher.getParent() + File.pathSeparator + System.getenv("PATH"),
                        "ETCD_WAL_DIR",
                        directory.resolve("live").toString(),
                        "KVORUM_ARCHIVE",
                        directory.resolve("live").toString(),
                        "KVORUM_JAVA_OPTS",
                        "-Xmx2g"),
                "check",
                recording.toString(),
                "--directory=" + directory.resolve("servers"));
        Await.until(() -> Files.exists(directory.resolve("my bin/kvorum.env")) || !check.isAlive(), 120, "the server");
        check.descendants().forEach(processes::add);
        return check;
    }

    @Test
    void aStartedServerInheritsNoSettings() throws IOException {
        startCheck();
        assertThat(Files.readAllLines(directory.resolve("my bin/kvorum.env")))
                .filteredOn(variable -> variable.matches("(ETCD|KVORUM)_.*"))
                .containsExactly("KVORUM_JAVA_OPTS=-Xmx2g");
    }

    @Test
    void aTerminatedCheckLeavesNoData() throws Exception {
        Process check = startCheck();
        assertThat(directory.resolve("servers")).isNotEmptyDirectory();
        check.destroy();
        check.waitFor();
        assertThat(directory.resolve("servers")).isEmptyDirectory();
    }

    @Test
    void responsesThatExceedTheHeapAreForwarded() throws Exception {
        ExecutorService clients = Executors.newCachedThreadPool();
        try (Kvorum member = Kvorum.embedded().inMemory().port(0).start();
                Endpoint direct = Proxied.connect(member.clientEndpoint())) {
            String file = directory.resolve("recording").toString();
            PutRequest.Builder put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20]));
            for (int i = 0; i < 24; i++) {
                direct.call(
                        Entry.ADMINISTRATOR,
                        Methods.PUT,
                        put.setKey(ByteString.copyFromUtf8("k" + i)).build());
            }
            Process recorder =
                    start(Map.of(), "record", file, "--listen=127.0.0.1:0", "--endpoints=" + member.clientEndpoint());
            BufferedReader output = recorder.inputReader(UTF_8);
            String started = output.lines()
                    .filter(line -> line.startsWith("Recording to"))
                    .findFirst()
                    .orElseThrow();
            try (Endpoint client = Proxied.connect(started.replaceAll(".* at (\\S+),.*", "$1"))) {
                Callable<RangeResponse> list =
                        () -> (RangeResponse) call(client, Methods.RANGE, "key: 'k' range_end: 'l'");
                for (Future<RangeResponse> response : clients.invokeAll(Collections.nCopies(3, list))) {
                    assertThat(response.get().getKvsCount()).isEqualTo(24);
                }
            }
            recorder.toHandle().destroy();
            assertThat(output.lines().collect(Collectors.joining("\n")))
                    .contains("is incomplete", "-Xmx")
                    .doesNotContain("disk");
            assertThat(recorder.waitFor()).isEqualTo(2);
        } finally {
            clients.shutdownNow();
        }
    }
}
