package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshot files go from here to etcd and back, and nothing is lost on the way (F224). */
public class BackupIT {
    private static final long LEASE = 0x1234;

    @TempDir
    Path directory;

    @Test
    void r315_f224_whatIsSavedHereRunsInEtcdAndComesBack() throws Exception {
        String etcdctl = Programs.require("etcdctl").toString();
        Path etcd = Programs.referenceEtcd();
        int hash;
        try (ServerProcess server =
                        ServerProcess.in(folder("first"), "--enable-v2").start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            fill(client);
            assertThat(Http.post(server.endpoint() + "/v2/keys/queue?value=v2", "")
                            .statusCode())
                    .isEqualTo(201);
            hash = hash(client);
            run(etcdctl, "--endpoints=" + server.endpoint(), "snapshot", "save", "saved.db");
        }
        restoreFor(etcd, "saved.db");
        try (RealEtcd there = RealEtcd.start(etcd, folder("etcd"));
                GrpcClient client = new GrpcClient(there.endpoint())) {
            assertThat(hash(client)).isEqualTo(hash);
            client.put("written-by-etcd", "1");
            hash = hash(client);
            run(etcdctl, "--endpoints=" + there.endpoint(), "snapshot", "save", "returned.db");
        }
        String peerUrl = "http://127.0.0.1:" + ServerProcess.freePort();
        Path restored = folder("restored");
        restore(restored, "returned.db", peerUrl);
        try (ServerProcess server = ServerProcess.in(restored, "--listen-peer-urls=" + peerUrl, "--enable-v2")
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            assertThat(hash(client)).isEqualTo(hash);
            assertThat(client.get("leased").getKvs(0).getLease()).isEqualTo(LEASE);
            // The etcd cluster never served this key, although it kept the bucket.
            assertThat(Http.get(server.endpoint() + "/v2/keys/queue").statusCode())
                    .isEqualTo(404);
            aNewMemberGetsWhatWasRestored(client, peerUrl, hash);
        }
    }

    @Test
    @Tag("deep")
    void f122_f219_usersMoveBothWaysWithTheirPasswords() throws Exception {
        Path etcd = Programs.referenceEtcd();
        try (ServerProcess server = ServerProcess.in(folder("first")).start()) {
            String address = server.endpoint();
            etcdctl(address, "user", "add", "root:secret");
            etcdctl(address, "user", "add", "alice:wonder");
            etcdctl(address, "role", "add", "reader");
            etcdctl(address, "role", "grant-permission", "reader", "readwrite", "--prefix", "a/");
            etcdctl(address, "user", "grant-role", "alice", "reader");
            etcdctl(address, "auth", "enable");
            etcdctl(address, "--user=alice:wonder", "put", "a/1", "here");
            etcdctl(address, "--user=root:secret", "snapshot", "save", "users.db");
        }
        restoreFor(etcd, "users.db");
        try (RealEtcd there = RealEtcd.start(etcd, folder("etcd"))) {
            etcdctl(there.endpoint(), "--user=alice:wonder", "put", "a/2", "there");
            etcdctl(there.endpoint(), "--user=root:secret", "snapshot", "save", "users-returned.db");
        }
        String peerUrl = "http://127.0.0.1:" + ServerProcess.freePort();
        Path restored = folder("restored");
        restore(restored, "users-returned.db", peerUrl);
        try (ServerProcess server =
                ServerProcess.in(restored, "--listen-peer-urls=" + peerUrl).start()) {
            assertThat(etcdctl(server.endpoint(), "--user=alice:wonder", "get", "--prefix", "a/"))
                    .isEqualTo("a/1\nhere\na/2\nthere\n");
        }
    }

    /** Restores with the tool that came with this etcd: etcdutl, or before 3.5 etcdctl. */
    private void restoreFor(Path etcd, String snapshot) throws Exception {
        Path etcdutl = etcd.resolveSibling("etcdutl");
        Path tool = Files.isExecutable(etcdutl) ? etcdutl : Programs.require("etcdctl");
        run(
                tool.toString(),
                "snapshot",
                "restore",
                snapshot,
                "--data-dir=" + folder("etcd").resolve("data"));
    }

    private String etcdctl(String endpoint, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Programs.require("etcdctl").toString());
        command.add("--endpoints=" + endpoint);
        // The dial timeout also limits the login, which computes a bcrypt hash.
        command.add("--dial-timeout=60s");
        command.add("--command-timeout=60s");
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    /** The log of the cluster begins after the restored state, so a newcomer cannot make do with the log. */
    private void aNewMemberGetsWhatWasRestored(GrpcClient client, String peerUrl, int hash) throws IOException {
        String newPeerUrl = "http://127.0.0.1:" + ServerProcess.freePort();
        client.cluster()
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(newPeerUrl)
                        .setIsLearner(true)
                        .build());
        try (ServerProcess newcomer = ServerProcess.in(
                                folder("newcomer"),
                                "--name=newcomer",
                                "--initial-cluster-state=existing",
                                "--initial-cluster=default=" + peerUrl + ",newcomer=" + newPeerUrl,
                                "--initial-advertise-peer-urls=" + newPeerUrl,
                                "--listen-peer-urls=" + newPeerUrl)
                        .ofCluster(directory.resolve("restored"))
                        .start();
                GrpcClient there = new GrpcClient(newcomer.endpoint())) {
            assertThat(there.kv()
                            .range(Requests.range("written-by-etcd", "")
                                    .setSerializable(true)
                                    .build())
                            .getCount())
                    .isEqualTo(1);
            assertThat(hash(client)).isEqualTo(hash);
        }
    }

    private static void fill(GrpcClient client) {
        client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder()
                        .setID(LEASE)
                        .setTTL(3_600)
                        .build());
        for (int i = 0; i < 500; i++) {
            client.put("key" + i % 100, "value" + i);
        }
        client.kv()
                .put(PutRequest.newBuilder(Requests.put("leased", "x").build())
                        .setLease(LEASE)
                        .build());
        client.kv().deleteRange(Requests.delete("key10", "key20").build());
        client.kv()
                .compact(CompactionRequest.newBuilder()
                        .setRevision(300)
                        .setPhysical(true)
                        .build());
    }

    private static int hash(GrpcClient client) {
        return client.maintenance().hashKV(HashKVRequest.getDefaultInstance()).getHash();
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(directory.resolve(name));
    }

    private void restore(Path target, String file, String peerUrl) {
        try (ServerProcess command = ServerProcess.in(target)) {
            command.run(List.of(
                    "restore",
                    directory.resolve(file).toString(),
                    "--bump-revision=0",
                    "--initial-cluster=default=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl));
            assertThat(command.exitStatus()).as(command.log()).isZero();
        }
    }

    private String run(String... command) throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.start();
        assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
