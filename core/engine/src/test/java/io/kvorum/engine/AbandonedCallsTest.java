package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.RequestContext;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.MemberId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Lock and election calls that are cancelled, repeated with the same lease, or lose their right to win. */
class AbandonedCallsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private EngineWorld engines = EngineWorld.of(3);
    private RequestContext root = EngineWorld.CALLER;

    @ParameterizedTest
    @EnumSource
    void r366_aCancelledCallLeavesTheKeyWithWhichItsRepeatHasWon(Wait wait) {
        grant(1, 2);
        ImpatientCall first = new ImpatientCall();
        wait.begin(engines, 1, 1, first);
        first.giveUp();
        EngineWorld.Answer<?> repeat = enter(2, wait, 1, root);
        EngineWorld.Answer<?> next = enter(3, wait, 2, root);

        repeat.get();
        assertThat(next.isOver()).isFalse();
        assertThat(queue()).containsExactly("a/1", "a/2");
    }

    @ParameterizedTest
    @EnumSource
    void r366_theHoldersCancelledRepeatLeavesItsKey(Wait wait) {
        grant(1, 2);
        enter(1, wait, 1, root).get();
        EngineWorld.Answer<?> next = enter(3, wait, 2, root);

        ImpatientCall repeat = new ImpatientCall();
        wait.begin(engines, 2, 1, repeat);
        repeat.giveUp();
        engines.run(SECOND);

        assertThat(next.isOver()).isFalse();
        assertThat(queue()).containsExactly("a/1", "a/2");
    }

    /** The call has only seen its key behind the holder's, so the deletion itself must check. */
    @ParameterizedTest
    @EnumSource
    void r366_aLateCleanUpLeavesAKeyThatHasBecomeTheOldest(Wait wait) {
        grant(1, 2, 3);
        enter(1, wait, 1, root).get();
        Deque<Runnable> stalled = new ArrayDeque<>();
        ImpatientCall first = new ImpatientCall(stalled::add);
        enter(1, wait, 2, first);
        runAll(stalled);
        first.giveUp();
        EngineWorld.Answer<?> repeat = enter(2, wait, 2, root);
        EngineWorld.Answer<?> next = enter(3, wait, 3, root);
        revoke(1);
        repeat.get();

        runAll(stalled);

        assertThat(next.isOver()).isFalse();
        assertThat(queue()).containsExactly("a/2", "a/3");
    }

    @ParameterizedTest
    @EnumSource
    void r365_aCancelledCallWithoutALeaseLeavesNoKeyEvenIfItIsTheOldest(Wait wait) {
        Deque<Runnable> stalled = new ArrayDeque<>();
        ImpatientCall call = new ImpatientCall(stalled::add);
        EngineWorld.Answer<?> answer = enter(1, wait, 0, call);
        while (queue().isEmpty()) {
            stalled.remove().run();
            engines.run(SECOND);
        }
        // The cancellation overtakes the response to the put.
        Deque<Runnable> response = new ArrayDeque<>(stalled);
        stalled.clear();
        call.giveUp();
        stalled.addAll(response);
        runAll(stalled);

        assertThatThrownBy(answer::get).hasMessage(ErrorCode.CONTEXT_CANCELED.text());
        assertThat(queue()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void r366_aCallThatIsCancelledWithoutALeaderCreatesNoKey(Wait wait) {
        grant(1, 2);
        engines.log.lead(null);
        ImpatientCall abandoned = new ImpatientCall();
        enter(1, wait, 1, abandoned);
        EngineWorld.Answer<?> patient = enter(1, wait, 2, new ImpatientCall());

        abandoned.giveUp();
        engines.log.lead(new MemberId(1));
        engines.run(SECOND);

        patient.get();
        assertThat(queue()).containsExactly("a/2");
    }

    @Test
    void r58_anotherWriteThatIsCancelledWithoutALeaderIsStillProposed() {
        engines.log.lead(null);
        ImpatientCall abandoned = new ImpatientCall();
        put("a/abandoned", abandoned);
        put("a/awaited", new ImpatientCall());

        abandoned.giveUp();
        engines.log.lead(new MemberId(1));
        engines.run(SECOND);

        assertThat(queue()).containsExactly("a/abandoned", "a/awaited");
    }

    @ParameterizedTest
    @CsvSource({"LOCK, false", "LOCK, true", "CAMPAIGN, false", "CAMPAIGN, true"})
    void r368_aWaiterThatMayOnlyReadDoesNotWin(Wait wait, boolean signedTokens) {
        EngineWorld.Answer<?> waiter = waitWhileRoleBecomes(Permission.Type.READ, wait, signedTokens);

        assertThatThrownBy(waiter::get).hasMessage(ErrorCode.PERMISSION_DENIED.text());
    }

    @ParameterizedTest
    @CsvSource({"LOCK, false", "LOCK, true", "CAMPAIGN, false", "CAMPAIGN, true"})
    void r368_aWaiterThatMayStillWriteWinsAfterItsRoleHasChanged(Wait wait, boolean signedTokens) {
        waitWhileRoleBecomes(Permission.Type.READWRITE, wait, signedTokens).get();

        assertThat(queue()).containsExactly("a/2");
    }

    private EngineWorld.Answer<?> waitWhileRoleBecomes(Permission.Type type, Wait wait, boolean signedTokens) {
        UsersWorld users = signedTokens ? IdentityTest.withSignedTokens() : new UsersWorld(1);
        engines = users.engines;
        grant(1, 2);
        users.addRole("r");
        users.permit("r", Permission.Type.READWRITE, "a", "b");
        users.addUser("waiter");
        users.grantRole("waiter", "r");
        users.enable();
        enter(1, wait, 1, users.as("root")).get();
        EngineWorld.Answer<?> waiter = enter(1, wait, 2, users.as("waiter"));

        engines.call(users.auth()::roleGrantPermission, UsersWorld.permission("r", type, "a", "b"), users.as("root"));
        root = users.as("root");
        revoke(1);
        return waiter;
    }

    private void runAll(Deque<Runnable> steps) {
        while (!steps.isEmpty()) {
            steps.remove().run();
            engines.run(Duration.ofMillis(100));
        }
    }

    private void put(String key, RequestContext caller) {
        PutRequest request = PutRequest.newBuilder().setKey(bytes(key)).build();
        engines.begin(engines.node(1).service(Kv.class)::put, request, caller);
        engines.run(SECOND);
    }

    private void grant(long... leases) {
        for (long lease : leases) {
            LeaseGrantRequest request =
                    LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build();
            engines.call(engines.node(1).service(Lease.class)::grant, request, root);
        }
    }

    private void revoke(long lease) {
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        engines.call(engines.node(1).service(Lease.class)::revoke, request, root);
        engines.run(SECOND);
    }

    private EngineWorld.Answer<?> enter(long member, Wait wait, long lease, RequestContext caller) {
        EngineWorld.Answer<?> answer = wait.begin(engines, member, lease, caller);
        engines.run(SECOND);
        return answer;
    }

    private List<String> queue() {
        return Wait.queue(engines, root);
    }
}
