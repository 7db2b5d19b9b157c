package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;

import com.google.protobuf.ByteString;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.state.schema.EngineRows;
import java.time.Duration;
import java.util.List;

/** One member without a row cache, whose storage counts the rows that are read for watchers. */
final class WatchedMember {
    final EngineWorld world = EngineWorld.of(1, config -> config, 0);
    final KeyCalls keys = new KeyCalls(world, 1);
    long rowsRead;

    WatchedMember() {
        MemberId id = new MemberId(1);
        world.start(id, new StorageFactory() {
            @Override
            public String name() {
                return "counted";
            }

            @Override
            public StorageBackend create(Config config, StorageContext context) {
                return new CountedStorage(
                        new MemoryPlugin().storageFactories().get(0).create(config, context));
            }
        });
        world.log.lead(id);
        world.run(Duration.ofSeconds(6));
    }

    /** A key so long that the deletion of 3,000 of them is a large revision. */
    static String longKey(String prefix, int number) {
        return prefix + (100_000 + number) + "-".repeat(1_100);
    }

    /** Puts long keys, 100 in each revision. */
    void fill(String prefix, int count, String value, long lease) {
        for (int first = 0; first < count; first += 100) {
            TxnRequest.Builder transaction = TxnRequest.newBuilder();
            for (int i = first; i < Math.min(count, first + 100); i++) {
                transaction.addSuccess(
                        KeyCalls.op(KeyCalls.putting(longKey(prefix, i), value).setLease(lease)));
            }
            keys.txn(transaction);
        }
    }

    void deletePrefix(String prefix) {
        world.call(
                keys.kv()::deleteRange,
                KeyCalls.deleting(prefix).setRangeEnd(endOf(prefix)).build());
    }

    static WatchCreateRequest.Builder ofPrefix(String prefix) {
        return WatchCreateRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(endOf(prefix));
    }

    private static ByteString endOf(String prefix) {
        return bytes(prefix + "~");
    }

    /** The rows of all key revisions. */
    int rowsStored() {
        int count = 0;
        try (RowCursor rows = world.node(1).storage().scan(EngineRows.KEYS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                count++;
            }
        }
        return count;
    }

    /** A client with one watch stream. */
    final class Client {
        final StreamAnswers<WatchAnswer> responses = new StreamAnswers<>();
        private final WatchStream stream = world.node(1).service(Watch.class).open(EngineWorld.CALLER, responses);

        Client watch(WatchCreateRequest.Builder request) {
            stream.request(WatchRequest.newBuilder().setCreateRequest(request).build());
            return this;
        }

        /** Takes that many responses, and no more after them. */
        void read(int count) {
            responses.read((int) Math.min(Integer.MAX_VALUE, (long) responses.elements.size() + count));
        }

        List<Event> events() {
            return responses.elements.stream()
                    .flatMap(response -> response.toMessage().getEventsList().stream())
                    .toList();
        }

        boolean isCancelled() {
            return responses.elements.stream().anyMatch(WatchAnswer::canceled);
        }
    }

    /** Opens a stream with one watcher, and waits until that has its past events. */
    Client watch(WatchCreateRequest.Builder request) {
        Client client = new Client().watch(request);
        world.simulation.settle();
        return client;
    }

    private void countRow() {
        for (String name : List.of("watch", "watch-catchup")) {
            Lane lane = world.nodes.isEmpty() ? null : world.node(1).runtime().lane(name, 1);
            rowsRead += lane != null && lane.isCurrent() ? 1 : 0;
        }
    }

    private final class CountedStorage extends StorageDecorator {
        CountedStorage(StorageBackend backend) {
            super(backend);
        }

        @Override
        public Bytes get(Keyspace keyspace, Bytes key) {
            countRow();
            return backend.get(keyspace, key);
        }

        @Override
        public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
            RowCursor rows = backend.scan(keyspace, range, descending, limit);
            return new RowCursor() {
                @Override
                public boolean next() {
                    countRow();
                    return rows.next();
                }

                @Override
                public Bytes key() {
                    return rows.key();
                }

                @Override
                public Bytes value() {
                    return rows.value();
                }

                @Override
                public void close() {
                    rows.close();
                }
            };
        }
    }
}
