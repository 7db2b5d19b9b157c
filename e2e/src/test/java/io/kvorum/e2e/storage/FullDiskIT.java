package io.kvorum.e2e.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Injected;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.SmallDisk;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A disk of the log that gets full: a small file system, where the machine lets us mount one. The data have
 * another one; {@link ExhaustionIT} fills that.
 */
final class FullDiskIT {
    /** The least that XFS wants, and some. */
    static final int DISK_MEBIBYTES = 320;

    private static final int ROOM_BYTES = 48 << 20;

    @TempDir
    Path directory;

    @Test
    void aFullDiskStopsWritersNotReadersAndHeals() {
        fillUseAndHeal(SmallDisk.mount(directory.resolve("disk"), DISK_MEBIBYTES));
    }

    /** They want new space for what is written over, so that a segment with room may have none. */
    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"btrfs", "xfs"})
    void soDoesOneThatDoesNotWriteInPlace(String kind) {
        fillUseAndHeal(SmallDisk.mount(directory.resolve("disk"), DISK_MEBIBYTES, kind));
    }

    private void fillUseAndHeal(SmallDisk mounted) {
        try (SmallDisk disk = mounted) {
            disk.occupy(disk.freeBytes() - ROOM_BYTES);
            try (ServerProcess server = ServerProcess.in(
                                    directory,
                                    "--wal-dir=" + disk.root().resolve("wal"),
                                    "--wal-chronicle-segment-bytes=8388608")
                            .start();
                    GrpcClient client = new GrpcClient(server.endpoint())) {
                fillUseAndHeal(disk, server, client);
            }
        }
    }

    static void fillUseAndHeal(SmallDisk disk, ServerProcess server, GrpcClient client) {
        Injected injected = new Injected();
        int stored = fill(client);
        injected.note("a disk that was full after " + stored + " puts");
        assertThat(server.isAlive()).as(server.log()).isTrue();
        checkReads(client, stored);
        disk.makeRoom();
        Await.until(server::log, () -> accepts(client));
        checkReads(client, stored);
        server.kill();
        server.start();
        try (GrpcClient again = new GrpcClient(server.endpoint())) {
            checkReads(again, stored);
            assertThat(again.get("healed").getCount()).isEqualTo(1);
        }
        injected.stateAll();
    }

    /** Puts until the disk is full; gives how many were acknowledged. */
    private static int fill(GrpcClient client) {
        String value = "x".repeat(500_000);
        for (int i = 0; i < DISK_MEBIBYTES * 2; i++) {
            try {
                client.put("fill/" + i, value + i);
            } catch (StatusRuntimeException refused) {
                assertThat(refused.getStatus().getCode())
                        .as(refused.getMessage())
                        .isIn(Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED);
                assertThat(refused.getMessage()).contains("etcdserver: ");
                return i;
            }
        }
        throw new AssertionError("the disk never got full");
    }

    private static void checkReads(GrpcClient client, int stored) {
        for (int i = 0; i < stored; i++) {
            assertThat(client.kv()
                            .range(Requests.range("fill/" + i, "")
                                    .setSerializable(true)
                                    .build())
                            .getKvs(0)
                            .getValue()
                            .toStringUtf8())
                    .endsWith("x" + i);
        }
        assertThat(client.get("fill/0").getCount()).as("linearizable read").isEqualTo(1);
    }

    private static boolean accepts(GrpcClient client) {
        try {
            client.put("healed", "yes");
            return true;
        } catch (StatusRuntimeException notYet) {
            return false;
        }
    }
}
