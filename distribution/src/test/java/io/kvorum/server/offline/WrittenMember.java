package io.kvorum.server.offline;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.server.Kvorum;
import io.kvorum.server.TestTimeouts;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.utl.source.Source;
import io.kvorum.utl.source.Sources;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Data directories of a member that has served: some changes only in the log, others only in the storage, most in both. */
final class WrittenMember {
    private static final int KEYS = 400;

    private WrittenMember() {}

    /** Fills a new directory. */
    static void write(Path directory) {
        try (Kvorum server = start(directory);
                EtcdClient client = connect(server)) {
            long lease = client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(1000).build())
                    .getID();
            write(client, 0, KEYS, lease);
            // The storage becomes durable with it.
            client.kv()
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(50)
                            .setPhysical(true)
                            .build());
        }
        // A new start takes all pages from the journal to the data file, where damage counts.
        try (Kvorum server = start(directory);
                EtcdClient client = connect(server)) {
            write(client, KEYS / 2, KEYS / 2 + 50, 0);
        }
    }

    static EtcdClient connect(Kvorum server) {
        return TestTimeouts.extend(EtcdClient.to(List.of(server.clientEndpoint())))
                .build();
    }

    private static Kvorum start(Path directory) {
        return Kvorum.embedded()
                .dataDirectory(directory)
                .port(0)
                .setting("wal", "file")
                .setting("wal-file-segment-bytes", "8388608")
                .start();
    }

    private static void write(EtcdClient client, int from, int to, long lease) {
        for (int i = from; i < to; i++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(key(i % KEYS))
                    .setValue(ByteString.copyFromUtf8("value " + i + " of " + to + " " + "x".repeat(i % 300)))
                    .setLease(i % 17 == 0 ? lease : 0)
                    .build();
            if (i % 13 == 0) {
                client.kv()
                        .txn(TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                                .addSuccess(RequestOp.newBuilder()
                                        .setRequestPut(put.toBuilder().setKey(key(i + 1000))))
                                .build());
            } else {
                client.kv().put(put);
            }
            if (i % 19 == 0) {
                client.kv()
                        .deleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(key(i / 2))
                                .build());
            }
        }
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("key/" + number);
    }

    /** The history of the keys: all changes by their revisions. */
    static Map<Bytes, Bytes> history(Path directory) {
        Map<Bytes, Bytes> history = new TreeMap<>();
        try (Source source = Sources.open(MemberFiles::ofServer, directory, null, Duration.ofSeconds(1));
                RowCursor rows =
                        source.state().storage().scan(EngineRows.KEYS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                history.put(rows.key(), rows.value());
            }
        }
        return history;
    }
}
