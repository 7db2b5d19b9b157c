package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.Backups;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.Kvorum;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.Place;
import io.kvorum.utl.migrate.Migration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The data directory of an etcd that was killed becomes one of Kvorum, and goes back, with all that clients see. */
final class MigrationIT {
    private static final long LEASE = 0x1234;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(EtcdRelease.class)
    void moveThereAndBack(EtcdRelease release) throws IOException {
        Path program = release.program();
        int hash;
        long revision;
        try (RealEtcd etcd = RealEtcd.start(program, folder("first"));
                GrpcClient client = new GrpcClient(etcd.endpoint())) {
            fill(client);
            hash = hash(client);
            // Killed at once: its database has not all of this yet.
            client.auth()
                    .userAdd(AuthUserAddRequest.newBuilder()
                            .setName("late")
                            .setPassword("secret")
                            .build());
        }
        Migration.Result there = migration(folder("first").resolve("data"))
                .fromEtcd(List.of("--data-dir=" + folder("kvorum").resolve("default.etcd")), false);
        try (ServerProcess server = ServerProcess.in(folder("kvorum")).start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            assertThat(hash(client)).isEqualTo(hash);
            requireAll(server.endpoint(), client);
            client.put("written-by-kvorum", "1");
            revision = client.get("written-by-kvorum").getKvs(0).getModRevision();
            hash = hash(client);
            server.kill();
        }
        Migration.Result back = migration(folder("kvorum").resolve("default.etcd"))
                .toEtcd(folder("second").resolve("data"), "", List.of());
        assertThat(back.memberId()).isEqualTo(there.memberId());
        assertThat(back.clusterId()).isEqualTo(there.clusterId());
        assertThat(back.revision()).isEqualTo(revision).isGreaterThan(there.revision());
        try (RealEtcd etcd = RealEtcd.start(program, folder("second"));
                GrpcClient client = new GrpcClient(etcd.endpoint())) {
            assertThat(hash(client)).isEqualTo(hash);
            requireAll(etcd.endpoint(), client);
            client.put("written-by-etcd", "1");
        }
    }

    @ParameterizedTest
    @EnumSource(EtcdRelease.class)
    @Tag("deep")
    void etcdContinuesAfterABumpedRevision(EtcdRelease release) throws IOException {
        Path program = release.program();
        try (ServerProcess server = ServerProcess.in(folder("kvorum")).start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.put("key", "value");
        }
        Place place = new Place(folder("kvorum").resolve("default.etcd"), null, Duration.ofSeconds(10));

        Migration.Result moved = new Migration(MemberFiles.ofServer(), place, false, OptionalLong.of(1000))
                .toEtcd(folder("etcd").resolve("data"), "", List.of());

        assertThat(moved.revision()).isEqualTo(1002);
        try (RealEtcd etcd = RealEtcd.start(program, folder("etcd"));
                GrpcClient client = new GrpcClient(etcd.endpoint())) {
            client.put("next", "value");
            assertThat(client.get("next").getKvs(0).getModRevision()).isEqualTo(1003);
            assertThat(client.get("key").getKvs(0).getModRevision()).isEqualTo(2);
        }
    }

    /** The first revision of an era has no row, from which etcd would take its revision. */
    @ParameterizedTest
    @EnumSource(EtcdRelease.class)
    @Tag("deep")
    void etcdContinuesInAnEraThatHasNoWriteYet(EtcdRelease release) throws IOException {
        Path backup;
        try (ServerProcess server = ServerProcess.in(folder("first")).start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.put("key", "value");
            backup = Backups.save(client, directory.resolve("backup.db"));
        }
        try (ServerProcess command = ServerProcess.in(folder("kvorum"))) {
            command.run(List.of("restore", backup.toString()));
            assertThat(command.exitStatus()).as(command::log).isZero();
        }
        Path restored = folder("kvorum").resolve("default.etcd");
        Kvorum.embedded().dataDirectory(restored).port(0).start().close();

        long revision = migration(restored)
                .toEtcd(folder("etcd").resolve("data"), "", List.of())
                .revision();

        assertThat(revision).isGreaterThan(2_000_000_000);
        try (RealEtcd etcd = RealEtcd.start(release.program(), folder("etcd"));
                GrpcClient client = new GrpcClient(etcd.endpoint())) {
            client.put("next", "value");
            assertThat(client.get("next").getKvs(0).getModRevision()).isEqualTo(revision + 1);
            assertThat(client.get("key").getKvs(0).getModRevision()).isEqualTo(2);
        }
    }

    private static void fill(GrpcClient client) {
        client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder()
                        .setID(LEASE)
                        .setTTL(3_600)
                        .build());
        for (int i = 0; i < 100; i++) {
            client.put("key" + i % 30, "value" + i);
        }
        client.kv().deleteRange(Requests.delete("key10", "key20").build());
        client.kv()
                .compact(CompactionRequest.newBuilder()
                        .setRevision(60)
                        .setPhysical(true)
                        .build());
        client.kv()
                .put(PutRequest.newBuilder(Requests.put("leased", "x").build())
                        .setLease(LEASE)
                        .build());
        client.auth()
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());
        client.auth()
                .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
    }

    /** Besides the keys, which the hash covers. */
    private static void requireAll(String endpoint, GrpcClient client) {
        assertThat(client.get("leased").getKvs(0).getLease()).isEqualTo(LEASE);
        assertThat(client.lease()
                        .leaseTimeToLive(
                                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).build())
                        .getGrantedTTL())
                .isEqualTo(3_600);
        client.auth().authEnable(AuthEnableRequest.getDefaultInstance());
        for (String user : List.of("root", "late")) {
            assertThat(client.auth()
                            .authenticate(AuthenticateRequest.newBuilder()
                                    .setName(user)
                                    .setPassword("secret")
                                    .build())
                            .getToken())
                    .isNotEmpty();
        }
        try (EtcdClient root =
                EtcdClient.to(List.of(endpoint)).user("root", "secret").build()) {
            root.auth().authDisable(AuthDisableRequest.getDefaultInstance());
        }
    }

    private static int hash(GrpcClient client) {
        return client.maintenance().hashKV(HashKVRequest.getDefaultInstance()).getHash();
    }

    private static Migration migration(Path data) {
        return new Migration(MemberFiles.ofServer(), new Place(data, null, Duration.ofSeconds(10)));
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(directory.resolve(name));
    }
}
