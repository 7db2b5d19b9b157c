package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Who reads what a writing transaction shows. */
class TxnAnswersTest {
    private static final int KEYS = 50;
    private static final int READS = 100;
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private final EngineWorld world = EngineWorld.of(3);

    @Test
    void r93_onlyTheMemberThatIsAskedReadsAndItsAnswerIsThatOfTheTransactionsRevision() {
        for (int i = 0; i < KEYS; i++) {
            put("k" + i);
        }
        TxnRequest.Builder request =
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(aPut("x")));
        for (int i = 0; i < READS; i++) {
            request.addSuccess(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL)));
        }
        long first = reads(1);
        long third = reads(3);

        // What comes right behind it in the log, compaction included, changes nothing.
        EngineWorld.Answer<TxnAnswer> answer =
                world.begin(world.node(2).service(Kv.class)::txn, request.build(), EngineWorld.CALLER);
        var later = world.begin(world.node(2).service(Kv.class)::put, aPut("y"), EngineWorld.CALLER);
        var compaction = world.begin(
                world.node(2).service(Kv.class)::compact,
                CompactionRequest.newBuilder().setRevision(KEYS + 3).build(),
                EngineWorld.CALLER);
        world.run(Duration.ofSeconds(5));

        assertThat(later.isOver() && compaction.isOver()).isTrue();
        TxnResponse transaction = answer.get().toMessage();
        // Each revision has brought one key, from the second on.
        long keys = transaction.getHeader().getRevision() - 1;
        assertThat(transaction.getResponsesList())
                .hasSize(1 + READS)
                .filteredOn(ResponseOp::hasResponseRange)
                .allMatch(read -> read.getResponseRange().getKvsCount() == keys);
        assertThat(reads(1)).isEqualTo(first);
        assertThat(reads(3)).isEqualTo(third);
    }

    private long reads(long member) {
        return world.node(member).runtime().metrics().count("kvorum_mvcc_searches_total");
    }

    private void put(String key) {
        world.call(world.node(1).service(Kv.class)::put, aPut(key));
    }

    private static PutRequest aPut(String key) {
        return PutRequest.newBuilder().setKey(EngineWorld.bytes(key)).build();
    }
}
