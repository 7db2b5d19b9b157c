package io.kvorum.benchmarks.growth;

import static io.kvorum.benchmarks.growth.Session.expect;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.List;
import java.util.stream.IntStream;

/** Reads of large ranges with small responses. */
final class RangeOperations {
    private static final int PAGE_KEYS = 500;
    private static final int CHANGED_KEYS = 10;

    private RangeOperations() {}

    static void ranges(Session session, int keys) throws InterruptedException {
        int oldest = keys / 2;
        session.put(oldest);
        session.fill(keys);
        long filled =
                session.range(session.allKeys().setCountOnly(true)).getHeader().getRevision();
        int[] changed = IntStream.range(0, CHANGED_KEYS)
                .map(n -> n * keys / CHANGED_KEYS)
                .distinct()
                .toArray();
        IntStream.of(changed).forEach(session::put);

        int[] page = IntStream.range(0, Math.min(keys, PAGE_KEYS)).toArray();
        RangeRequest.Builder firstCreated = session.allKeys()
                .setSortTarget(SortTarget.CREATE)
                .setSortOrder(SortOrder.ASCEND)
                .setLimit(1);
        read(session, "count N keys", session.allKeys().setCountOnly(true), keys);
        read(session, "first page of N keys", session.allKeys().setLimit(PAGE_KEYS), keys, page);
        read(
                session,
                "keys changed since a revision, among N",
                session.allKeys().setMinModRevision(filled + 1),
                keys,
                changed);
        read(session, "first-created of N keys", firstCreated, keys, oldest);
    }

    static void queue(Session session, int deleted) throws InterruptedException {
        session.fill(deleted + 1);
        DeleteRangeRequest consume = DeleteRangeRequest.newBuilder()
                .setKey(session.key(0))
                .setRangeEnd(session.key(deleted))
                .build();
        DeleteRangeResponse response = session.client(0).call("KV/DeleteRange", consume, DeleteRangeResponse.parser());
        expect("deleted keys", (long) deleted, response.getDeleted());

        read(session, "head of a queue behind N deleted keys", session.allKeys().setLimit(1), 1, deleted);
    }

    private static void read(Session session, String row, RangeRequest.Builder request, long count, int... keys)
            throws InterruptedException {
        List<ByteString> expected = IntStream.of(keys).mapToObj(session::key).toList();
        session.stopwatch().repeat(row, () -> {
            RangeResponse response = session.range(request);
            expect(row + ", count", count, response.getCount());
            expect(
                    row,
                    expected,
                    response.getKvsList().stream().map(KeyValue::getKey).toList());
        });
    }
}
