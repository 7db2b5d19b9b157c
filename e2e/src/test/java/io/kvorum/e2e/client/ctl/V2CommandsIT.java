package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ETCDCTL_API=2}: every command prints what the etcdctl of this machine prints, each with a server of its own. */
final class V2CommandsIT {
    private static final Pattern NODES = Pattern.compile("(?<=\"nodes\":\\[)\\{.*}(?=],\"createdIndex\":0,)");

    @TempDir
    Path directory;

    @Test
    void everyCommandPrintsTheSame() throws Exception {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            compare(
                    servers.inMemory("enable-v2", "true").clientEndpoint(),
                    servers.inMemory("enable-v2", "true").clientEndpoint());
        }
    }

    @Test
    @Tag("deep")
    void everyCommandPrintsTheSameWithEtcd() throws Exception {
        Path program = Programs.require("etcd");
        try (RealEtcd one = RealEtcd.start(program, Files.createDirectory(directory.resolve("1")), "--enable-v2=true");
                RealEtcd other =
                        RealEtcd.start(program, Files.createDirectory(directory.resolve("2")), "--enable-v2=true")) {
            compare(one.endpoint(), other.endpoint());
        }
    }

    @Test
    void clusterHealthForeverRunsUntilItIsInterrupted() throws Exception {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            ByteArrayOutputStream printed = new ByteArrayOutputStream();
            RunningCommand command = new RunningCommand(
                    arguments(servers.inMemory("enable-v2", "true").clientEndpoint(), "cluster-health --forever"),
                    Map.of("ETCDCTL_API", "2"),
                    directory,
                    InputStream.nullInputStream(),
                    printed,
                    printed,
                    List.of());
            Await.until(
                    () -> "the first check",
                    () -> !command.isAlive()
                            || printed.toString(StandardCharsets.UTF_8)
                                    .contains("\nnext check after 10 second...\n\n"));
            assertThat(command.isAlive()).isTrue();
            command.interrupt();
            assertThat(command.status(60)).isZero();
        }
    }

    /** {@code get} fails for lack of a key, so it would send nothing even if the flag were ignored. */
    @Test
    void dnsDiscoveryIsRejectedInsteadOfUsingTheDefaultEndpoints() throws Exception {
        assertThat(here(List.of("--no-sync", "-D", "example.test", "get")))
                .isEqualTo("Error:  the v2 commands do not support --discovery-srv; use --endpoints\n1");
    }

    private void compare(String theirs, String ours) throws Exception {
        Path original = Programs.require("etcdctl");
        List<String> commands;
        try (InputStream list = V2CommandsIT.class.getResourceAsStream("/transcripts/v2-commands.txt")) {
            commands = new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        List<String> differences = new ArrayList<>();
        for (String command : commands) {
            String expected = calm(original(original, arguments(theirs, command)));
            String printed = calm(here(arguments(ours, command)));
            if (!printed.equals(expected)) {
                differences.add(command + "\n--- expected\n" + expected + "\n--- printed\n" + printed);
            }
        }
        assertThat(String.join("\n=== ", differences)).isEmpty();
    }

    private static List<String> arguments(String endpoint, String command) {
        List<String> arguments = new ArrayList<>(List.of("--no-sync", "--endpoints", endpoint));
        arguments.addAll(List.of(command.split(" ")));
        return arguments;
    }

    private String here(List<String> arguments) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        RunningCommand command = new RunningCommand(
                arguments,
                Map.of("ETCDCTL_API", "2"),
                directory,
                new ByteArrayInputStream(new byte[0]),
                printed,
                printed,
                List.of());
        int status = command.status(60);
        return printed.toString(StandardCharsets.UTF_8) + status;
    }

    private static String original(Path program, List<String> arguments) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(program.toString()));
        all.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(all).redirectErrorStream(true);
        Map<String, String> environment = new HashMap<>(builder.environment());
        environment.keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("ETCDCTL_API", "2");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output + process.waitFor();
    }

    /** etcd lists a directory in any order. */
    private static String inOrder(String text) {
        return NODES.matcher(text)
                .replaceAll(nodes ->
                        Matcher.quoteReplacement(Arrays.stream(nodes.group().split("(?<=}),(?=\\{)"))
                                .sorted()
                                .collect(Collectors.joining(","))));
    }

    /** Without what is left of lifetimes, and without help texts, whose wording is free. */
    private static String calm(String text) {
        return inOrder(text)
                .replaceAll("(?m)(^TTL: |\"ttl\":)\\d+", "$1*")
                .replaceAll("\"expiration\":\"[^\"]*\"", "*")
                .replaceAll("(?m)^stty: .*\n", "")
                .replaceAll("(?m)^([A-Z ]+:| .*|These are .*|)\n", "");
    }
}
