package io.kvorum.e2e.revisions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ManyKeys;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.SmallHeaps;
import io.kvorum.e2e.fixtures.WatchStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A small request can make the member read or copy a few dozen values that together exceed its heap. */
@Timeout(600)
final class LargeValuesIT {
    private static final int HEAP_MEBIBYTES = 96;
    private static final int COUNT = 70;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[1_500_000]);
    private static final long LEASE = 1;
    private static final ManyKeys KEYS = new ManyKeys("k/");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "rocksdb"})
    void theValuesAreNeverInTheHeapTogether(String storage) {
        try (ServerProcess server = SmallHeaps.start(directory, storage, HEAP_MEBIBYTES);
                GrpcClient client = new GrpcClient(server.endpoint())) {
            client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(LEASE)
                            .setTTL(3_600)
                            .build());
            for (int i = 0; i < COUNT; i++) {
                client.kv().put(put(i).setValue(VALUE).build());
                client.put("between", "makes the member look the rows up instead of scanning them");
            }
            compareValues(client);
            list(client);
            copyValues(client);
            compareValues(client);
            list(client);
        }
    }

    private static PutRequest.Builder put(int number) {
        return PutRequest.newBuilder().setKey(KEYS.key(number)).setLease(LEASE);
    }

    private static void compareValues(GrpcClient client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(KEYS.from())
                .setRangeEnd(KEYS.end())
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(VALUE);
        TxnRequest readOnly = txn.build();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(GrpcClient.bytes("equal"));

        assertThat(client.kv().txn(txn.build()).getSucceeded()).isTrue();
        assertThat(client.kv().txn(readOnly).getSucceeded()).isTrue();
    }

    /** Only the rows have the keys' leases. */
    private static void list(GrpcClient client) {
        RangeRequest.Builder all = KEYS.range();
        assertThatThrownBy(() -> client.kv().range(all.build())).hasMessageContaining("exceeds the limit");
        assertThat(client.kv().range(all.setKeysOnly(true).build()).getKvsList())
                .extracting(KeyValue::getLease)
                .hasSize(COUNT)
                .containsOnly(LEASE);
    }

    private static void copyValues(GrpcClient client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < COUNT; i++) {
            txn.addSuccessBuilder().setRequestPut(put(i).setIgnoreValue(true));
        }
        try (WatchStream watch = client.watch().create(KEYS.watch().setFragment(true))) {
            watch.next();
            long revision = client.kv().txn(txn.build()).getHeader().getRevision();
            for (int received = 0; received < COUNT; ) {
                for (var event : watch.next().getEventsList()) {
                    assertThat(event.getKv().getKey()).isEqualTo(KEYS.key(received++));
                    assertThat(event.getKv().getModRevision()).isEqualTo(revision);
                    assertThat(event.getKv().getValue().equals(VALUE)).isTrue();
                }
            }
        }
    }
}
