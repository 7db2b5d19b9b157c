package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.deleting;
import static io.kvorum.engine.KeyCalls.doing;
import static io.kvorum.engine.KeyCalls.op;
import static io.kvorum.engine.KeyCalls.putting;
import static io.kvorum.engine.KeyCalls.reading;
import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Lease;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.engine.EngineWorld.Answer;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.Bytes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a put does to a key besides its value, and when nothing is written at all. */
class WritesTest {
    private final EngineWorld world = EngineWorld.of(1);
    private final KeyCalls keys = new KeyCalls(world, 1);

    @Test
    void r7_aValueMayBeEmptyAndAKeyMayNot() {
        keys.put("a", "");
        assertThat(keys.range(reading("a")).getKvsList())
                .extracting(pair -> pair.getValue().size())
                .containsExactly(0);
        refused(() -> keys.put("", "v"), ErrorCode.EMPTY_KEY);
        refused(() -> keys.txn(doing(op(putting("", "v")))), ErrorCode.EMPTY_KEY);
    }

    @Test
    void r77_anUnknownComparisonIsRefusedAtAnyDepth() {
        Compare known = Compare.newBuilder().setKey(EngineWorld.bytes("a")).build();
        for (Compare.Builder unknown :
                List.of(known.toBuilder().setResultValue(4), known.toBuilder().setTargetValue(5))) {
            TxnRequest.Builder guarded = doing(op(putting("a", "v"))).addCompare(unknown);
            RequestOp nested = RequestOp.newBuilder().setRequestTxn(guarded).build();
            assertThat(List.of(
                            guarded,
                            TxnRequest.newBuilder().addSuccess(nested),
                            TxnRequest.newBuilder().addFailure(nested)))
                    .allSatisfy(txn -> assertThatThrownBy(() -> keys.txn(txn)).hasMessageContaining("unknown"));
        }
        assertThat(keys.exists("a")).isFalse();

        keys.txn(doing(op(putting("a", "v"))).addCompare(known));
        assertThat(keys.exists("a")).isTrue();
    }

    @Test
    void r51_r52_whatDoesNotExistCannotBeKeptOrHungOn() {
        refused(() -> keys.put(putting("a", "v").setLease(7)), ErrorCode.LEASE_NOT_FOUND);
        refused(() -> keys.put(putting("a", "").setIgnoreValue(true)), ErrorCode.KEY_NOT_FOUND);
        refused(() -> keys.put(putting("a", "v").setIgnoreLease(true)), ErrorCode.KEY_NOT_FOUND);

        assertThat(keys.exists("a")).isFalse();
        assertThat(keys.revision()).isEqualTo(1);
    }

    @Test
    void r53_valueAndLeaseAreKeptOnRequestAndItIsAPutAllTheSame() {
        grant(1);
        grant(2);
        keys.put(putting("a", "v").setLease(1));

        keys.put(putting("a", "").setIgnoreValue(true).setLease(2));
        assertPair("v", 2, 2);
        keys.put(putting("a", "w").setIgnoreLease(true));
        assertPair("w", 2, 3);
        keys.put(putting("a", "").setIgnoreValue(true).setIgnoreLease(true));
        assertPair("w", 2, 4);
        assertThat(keys.revision()).isEqualTo(5);
    }

    private void assertPair(String value, long lease, long version) {
        KeyValue pair = keys.get("a");
        assertThat(pair.getValue()).isEqualTo(EngineWorld.bytes(value));
        assertThat(pair.getLease()).isEqualTo(lease);
        assertThat(pair.getVersion()).isEqualTo(version);
    }

    @Test
    void r54_aKeyHangsOnTheLeaseOfItsLastPutOnly() {
        for (long lease = 1; lease <= 3; lease++) {
            grant(lease);
        }
        keys.put(putting("free", "").setLease(1));
        keys.put(putting("moved", "").setLease(1));
        keys.put("free", "");
        keys.put(putting("moved", "").setLease(2));
        assertThat(keys.get("free").getLease()).isZero();

        revoke(1);
        assertThat(keys.exists("free")).isTrue();
        assertThat(keys.exists("moved")).isTrue();
        revoke(2);
        assertThat(keys.exists("free")).isTrue();
        assertThat(keys.exists("moved")).isFalse();
    }

    @Test
    void r55_theFormerPairComesOnRequestIfThereWasOne() {
        assertThat(keys.put(putting("a", "1").setPrevKv(true)).hasPrevKv()).isFalse();
        KeyValue first = keys.get("a");
        assertThat(keys.put(putting("a", "2").setPrevKv(true)).getPrevKv()).isEqualTo(first);
        assertThat(keys.put(putting("a", "3")).hasPrevKv()).isFalse();
        keys.delete("a");
        assertThat(keys.put(putting("a", "4").setPrevKv(true)).hasPrevKv()).isFalse();
    }

    @Test
    void r59_whoIsFarBehindTakesNoMoreWrites() {
        keys.put("a", "");
        world.node(1).consensus().delivering = false;
        for (int i = 0; i <= EngineConfig.BACKLOG_MAX; i++) {
            world.log.appendCommand(Bytes.EMPTY);
        }
        // The backlog is not looked at for each request.
        Answer<?> last = null;
        for (int i = 0; i < 40; i++) {
            last = world.begin(keys.kv()::put, putting("a", "").build(), EngineWorld.CALLER);
        }
        refused(last::get, ErrorCode.TOO_MANY_REQUESTS);
        refused(() -> keys.delete("a"), ErrorCode.TOO_MANY_REQUESTS);
        refused(() -> revoke(1), ErrorCode.TOO_MANY_REQUESTS);

        world.node(1).consensus().delivering = true;
        world.log.deliver();
        world.run(Duration.ofSeconds(1));
        keys.put("a", "");
    }

    /** One that holds another transaction may write for all that its outside shows. */
    @Test
    void r89_aTransactionWithinATransactionGoesThroughTheLogThoughItOnlyReads() {
        keys.put("a", "");
        int entries = world.log.entries.size();

        keys.txn(doing(op(reading("a"))));
        assertThat(world.log.entries).hasSize(entries);
        assertThat(keys.txn(doing(op(doing(op(reading("a")))))).getHeader().getRevision())
                .isEqualTo(2);
        assertThat(world.log.entries).hasSize(entries + 1);
        keys.txn(doing(op(deleting("b"))));
        assertThat(world.log.entries).hasSize(entries + 2);
    }

    private void grant(long lease) {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build());
    }

    private void revoke(long lease) {
        world.call(
                world.node(1).service(Lease.class)::revoke,
                LeaseRevokeRequest.newBuilder().setID(lease).build());
    }
}
