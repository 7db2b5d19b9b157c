package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.putting;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.Lease;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.Compare.CompareResult;
import io.kvorum.api.etcdserverpb.Compare.CompareTarget;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a transaction compares before it does anything. */
class GuardsTest {
    private static final List<CompareTarget> NUMBERS =
            List.of(CompareTarget.VERSION, CompareTarget.CREATE, CompareTarget.MOD, CompareTarget.LEASE);

    private static final List<CompareResult> RELATIONS =
            List.of(CompareResult.EQUAL, CompareResult.GREATER, CompareResult.LESS, CompareResult.NOT_EQUAL);

    private final EngineWorld world = EngineWorld.of(1);
    private final KeyCalls keys = new KeyCalls(world, 1);

    GuardsTest() {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(9).setTTL(600).build());
        keys.put("other", "");
        keys.put("a", "");
        keys.put(putting("a", "").setLease(9).setValue(ByteString.copyFrom(new byte[] {(byte) 0x80})));
    }

    @Test
    void r73_aKeyThatIsNotThereHasZerosAndNoValueAtAll() {
        for (CompareResult relation : RELATIONS) {
            for (CompareTarget target : NUMBERS) {
                for (long given = -1; given <= 1; given++) {
                    assertThat(holds(guard("none", target, relation, given)))
                            .as("0 %s %d, %s", relation, given, target)
                            .isEqualTo(holds(Long.compare(0, given), relation));
                }
            }
            assertThat(holds(guard("none", CompareTarget.VALUE, relation, 0).setValue(EngineWorld.bytes("v"))))
                    .as("%s a value", relation)
                    .isFalse();
            assertThat(holds(guard("none", CompareTarget.VALUE, relation, 0))).isFalse();
        }
    }

    @Test
    void r74_whatIsStoredStandsOnTheLeft() {
        long[] stored = {2, 3, 4, 9};
        for (CompareResult relation : RELATIONS) {
            for (int i = 0; i < stored.length; i++) {
                for (long given = stored[i] - 1; given <= stored[i] + 1; given++) {
                    assertThat(holds(guard("a", NUMBERS.get(i), relation, given)))
                            .as("%d %s %d, %s", stored[i], relation, given, NUMBERS.get(i))
                            .isEqualTo(holds(Long.compare(stored[i], given), relation));
                }
            }
            for (int given : new int[] {0x7f, 0x80, 0x81}) {
                assertThat(holds(guard("a", CompareTarget.VALUE, relation, 0)
                                .setValue(ByteString.copyFrom(new byte[] {(byte) given}))))
                        .as("80 %s %x", relation, given)
                        .isEqualTo(holds(Integer.compare(0x80, given), relation));
            }
        }
    }

    @Test
    void r75_anOperandOfAnotherKindCountsAsNone() {
        for (CompareTarget target : NUMBERS) {
            CompareTarget other = target == CompareTarget.MOD ? CompareTarget.CREATE : CompareTarget.MOD;
            Compare.Builder wrong = guard("none", other, CompareResult.EQUAL, 5).setTarget(target);
            assertThat(holds(wrong)).as("0 = nothing, %s", target).isTrue();
            assertThat(holds(wrong.clearTargetUnion())).isTrue();
        }
        keys.put("a", "");
        assertThat(holds(guard("a", CompareTarget.VERSION, CompareResult.EQUAL, 5)
                        .setTarget(CompareTarget.VALUE)))
                .isTrue();
    }

    private boolean holds(Compare.Builder guard) {
        return keys.txn(TxnRequest.newBuilder().addCompare(guard)).getSucceeded();
    }

    private static boolean holds(int order, CompareResult relation) {
        return switch (relation) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            default -> order != 0;
        };
    }

    private static Compare.Builder guard(String key, CompareTarget target, CompareResult relation, long given) {
        Compare.Builder guard = Compare.newBuilder()
                .setKey(EngineWorld.bytes(key))
                .setTarget(target)
                .setResult(relation);
        return switch (target) {
            case VERSION -> guard.setVersion(given);
            case CREATE -> guard.setCreateRevision(given);
            case MOD -> guard.setModRevision(given);
            case LEASE -> guard.setLease(given);
            default -> guard;
        };
    }
}
