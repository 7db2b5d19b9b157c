package io.kvorum.e2e.transports.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ETCDCTL_API=2 etcdctl}: every command prints the same here and with the machine's etcd. */
final class EtcdctlV2IT {
    private static final String COMMANDS = """
        set /a/b hello
        get /a/b
        --output extended get /a/b
        -o json get /a/b
        mk /a/b x
        mk /a/c x
        mk --in-order /q one
        mk --in-order /q two
        mkdir /dir
        mkdir /dir
        mkdir --ttl 900 /dir2
        setdir /dir3
        setdir --ttl 900 /dir3
        update /a/b world
        update /none world
        update --ttl 900 /a/b w2
        updatedir --ttl 900 /dir
        set --swap-with-value w2 /a/b w3
        set --swap-with-value w2 /a/b w4
        set --swap-with-index 3 /a/b w4
        ls --sort /
        ls --sort --recursive -p /
        ls /a/b
        ls /none
        rm /a/b --with-value zzz
        rm /a/b --with-value w3
        rm /a
        rm --recursive /a
        rmdir /dir
        rmdir /dir
        get /q
        get --quorum /q/00000000000000000006
        watch --after-index 4 /a/b
        member update 1234 http://127.0.0.1:5
        member remove 1234
        user list
        role list
        user get root
        auth enable
        user add root:pw
        user add alice:apw
        user get alice
        role add r1
        role grant r1 --path /a* --readwrite
        role grant r1 --path /b --read
        role get r1
        user grant alice --roles r1
        user get alice
        auth enable
        auth enable
        --username alice:apw set /a1 x
        --username alice:apw set /c1 x
        --username alice:bad get /a1
        --username root:pw role revoke guest --path /* --readwrite
        get /a1
        --username root:pw role revoke r1 --path /b --read
        --username root:pw role get r1
        --username root:pw user remove alice
        --username root:pw role remove r1
        --username root:pw auth disable
        role list
        """;

    @TempDir
    Path directory;

    @Test
    void everyCommandPrintsTheSame() throws Exception {
        Path client = Programs.require("etcdctl");
        Path server = Programs.require("etcd");
        try (RealEtcd etcd = RealEtcd.start(server, directory, "--enable-v2=true");
                EmbeddedServers servers = new EmbeddedServers()) {
            String here = servers.inMemory("enable-v2", "true").clientEndpoint();
            for (String command : COMMANDS.lines().toList()) {
                String expected = run(client, etcd.endpoint(), command);
                assertThat(run(client, here, command)).as(command).isEqualTo(expected);
            }
        }
    }

    @Test
    void theMembersAreHealthy() throws Exception {
        Path client = Programs.require("etcdctl");
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String here = servers.inMemory("enable-v2", "true").clientEndpoint();
            assertThat(run(client, here, "member list")).matches("(?s)[0-9a-f]+: name=default .*isLeader=true\n0");
        }
    }

    private static String run(Path client, String endpoint, String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder();
        // These servers are on ports that they do not know when they tell the cluster where they are.
        builder.command().addAll(List.of(client.toString(), "--no-sync", "--endpoints", endpoint));
        // The defaults of 2 and 5 seconds are too short for password hashing on a busy machine.
        builder.command().addAll(List.of("--timeout=60s", "--total-timeout=60s"));
        builder.command().addAll(List.of(command.split(" ")));
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        builder.environment().put("ETCDCTL_API", "2");
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return output.replaceAll("(?m)^(TTL: |.*\"ttl\":)\\d+", "$1*")
                        .replaceAll("\"expiration\":\"[^\"]*\"", "*")
                        .replaceAll("\\[\\d+]\n", "[*]\n")
                        .replaceAll("Index: \\d+", "Index: *")
                + process.waitFor();
    }
}
