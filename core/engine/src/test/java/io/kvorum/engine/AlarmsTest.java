package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.deleting;
import static io.kvorum.engine.KeyCalls.doing;
import static io.kvorum.engine.KeyCalls.op;
import static io.kvorum.engine.KeyCalls.putting;
import static io.kvorum.engine.KeyCalls.reading;
import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.Lease;
import io.kvorum.api.Maintenance;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What goes on while an alarm is active, and what does not. */
class AlarmsTest {
    private final EngineWorld world = EngineWorld.of(3);
    private final KeyCalls keys = new KeyCalls(world, 1);

    AlarmsTest() {
        grant(1);
        keys.put(putting("a", "").setLease(1));
    }

    @Test
    void r139_r304_withoutSpaceNothingGrowsAndLeasesAreRenewedAndRevoked() {
        alarm(AlarmAction.ACTIVATE, 7, AlarmType.NOSPACE);
        TxnRequest.Builder putsOtherwise = TxnRequest.newBuilder().addFailure(op(putting("b", "")));
        for (ThrowingCallable growing :
                List.<ThrowingCallable>of(() -> grant(2), () -> keys.put("b", ""), () -> keys.txn(putsOtherwise))) {
            refused(growing, ErrorCode.NO_SPACE);
        }

        assertThat(renewed(1)).isEqualTo(60);
        keys.txn(doing(op(deleting("b")), op(reading("a"))));
        keys.delete("b");
        keys.compact(2);
        revoke(1);
        assertThat(keys.exists("a")).isFalse();
    }

    @Test
    void r303_alarmsOutliveTheirMembersAndCountUntilTheLastOfAKindIsGone() {
        alarm(AlarmAction.ACTIVATE, 7, AlarmType.NOSPACE);
        alarm(AlarmAction.ACTIVATE, 8, AlarmType.NOSPACE);
        for (long member = 1; member <= 3; member++) {
            world.restart(member);
        }
        world.run(Duration.ofSeconds(1));
        for (long member = 1; member <= 3; member++) {
            assertThat(world.node(member).service(NodeHealth.class).alarms()).hasSize(2);
        }

        alarm(AlarmAction.DEACTIVATE, 7, AlarmType.NOSPACE);
        refused(() -> keys.put("b", ""), ErrorCode.NO_SPACE);
        alarm(AlarmAction.DEACTIVATE, 8, AlarmType.NOSPACE);
        keys.put("b", "");
    }

    @Test
    void r305_whileAStateIsInDoubtNothingIsChanged() {
        alarm(AlarmAction.ACTIVATE, 7, AlarmType.CORRUPT);
        for (ThrowingCallable change : List.<ThrowingCallable>of(
                () -> keys.put("a", ""),
                () -> keys.delete("a"),
                () -> keys.txn(doing(op(deleting("a")))),
                () -> keys.compact(2),
                () -> grant(2),
                () -> revoke(1))) {
            refused(change, ErrorCode.CORRUPT);
        }
        assertThat(keys.get("a").getVersion()).isEqualTo(1);
    }

    @Test
    void r39_readsGoOnDuringAnyAlarm() {
        alarm(AlarmAction.ACTIVATE, 7, AlarmType.NOSPACE);
        alarm(AlarmAction.ACTIVATE, 7, AlarmType.CORRUPT);
        for (boolean serializable : new boolean[] {false, true}) {
            assertThat(keys.range(reading("a").setSerializable(serializable)).getCount())
                    .isEqualTo(1);
            assertThat(keys.txn(doing(op(reading("a").setSerializable(serializable))))
                            .getResponsesCount())
                    .isEqualTo(1);
        }
    }

    @Test
    void r92_r139_aTransactionCostsWhatItsCostlierBranchPutsAndALeaseALittle() {
        EngineWorld small = EngineWorld.of(1, config -> EngineWorld.withQuota(config, 53_248));
        KeyCalls keysThere = new KeyCalls(small, 1);
        TxnRequest.Builder both = doing(op(putting("a", "")))
                .addFailure(op(putting("a", "").setValue(ByteString.copyFrom(new byte[53_248]))));
        refused(() -> keysThere.txn(both), ErrorCode.NO_SPACE);
        assertThat(keysThere.exists("a")).isFalse();
        keysThere.txn(doing(op(deleting("a"))));

        EngineWorld full = EngineWorld.of(1, config -> EngineWorld.withQuota(config, 1));
        refused(
                () -> full.call(
                        full.node(1).service(Lease.class)::grant,
                        LeaseGrantRequest.newBuilder().setTTL(60).build()),
                ErrorCode.NO_SPACE);
        assertThat(full.node(1).service(NodeHealth.class).alarms()).hasSize(1);
    }

    private void alarm(AlarmAction action, long member, AlarmType kind) {
        world.call(
                world.node(1).service(Maintenance.class)::alarm,
                AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(member)
                        .setAlarm(kind)
                        .build());
    }

    private void grant(long lease) {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(60).build());
    }

    private void revoke(long lease) {
        world.call(
                world.node(1).service(Lease.class)::revoke,
                LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    private long renewed(long lease) {
        StreamAnswers<LeaseKeepAliveResponse> renewals = new StreamAnswers<>();
        world.node(1)
                .service(Lease.class)
                .keepAlive(EngineWorld.CALLER, renewals)
                .request(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        world.run(Duration.ofSeconds(1));
        return renewals.elements.get(0).getTTL();
    }
}
