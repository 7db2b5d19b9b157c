package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.ALL_AFTER;
import static io.kvorum.engine.KeyCalls.deleting;
import static io.kvorum.engine.KeyCalls.doing;
import static io.kvorum.engine.KeyCalls.op;
import static io.kvorum.engine.KeyCalls.putting;
import static io.kvorum.engine.KeyCalls.reading;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Auth;
import io.kvorum.api.Lease;
import io.kvorum.api.Maintenance;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.mvccpb.Event;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is a new revision of the store, and what is none. */
class RevisionsTest {
    private final EngineWorld world = EngineWorld.of(3);
    private final KeyCalls keys = new KeyCalls(world, 1);

    @Test
    void r1_aFreshStoreIsAtRevisionOneAndTheFirstWriteIsTheSecond() {
        assertThat(keys.revision()).isEqualTo(1);
        assertThat(keys.put("a", "").getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void r2_whateverOneRequestChangesIsOneRevisionInTheOrderOfItsOperations() {
        keys.put("old", "");
        TxnResponse changed =
                keys.txn(doing(op(putting("c", "")), op(deleting("old")), op(putting("a", "")), op(putting("b", ""))));

        assertThat(changed.getHeader().getRevision()).isEqualTo(3);
        assertThat(eventsSince(3)).containsExactly("PUT c 3", "DELETE old 3", "PUT a 3", "PUT b 3");
        assertThat(keys.put("d", "").getHeader().getRevision()).isEqualTo(4);
    }

    @Test
    void r3_r86_r107_whatChangesNoKeyIsNoRevision() {
        keys.put("a", "");
        keys.put("a", "");
        Lease leases = world.node(1).service(Lease.class);
        List<Runnable> requests = List.of(
                () -> keys.delete("nothing"),
                () -> keys.txn(doing(op(deleting("nothing")), op(reading("a")))),
                () -> keys.txn(doing(op(doing(op(deleting("nothing")))))),
                () -> world.call(
                        leases::grant,
                        LeaseGrantRequest.newBuilder().setID(1).setTTL(60).build()),
                () -> world.call(
                        leases::revoke, LeaseRevokeRequest.newBuilder().setID(1).build()),
                () -> world.call(
                        world.node(1).service(Auth.class)::roleAdd,
                        AuthRoleAddRequest.newBuilder().setName("r").build()),
                () -> world.call(
                        world.node(1).service(Maintenance.class)::alarm,
                        AlarmRequest.newBuilder()
                                .setAction(AlarmAction.ACTIVATE)
                                .setMemberID(9)
                                .setAlarm(AlarmType.NOSPACE)
                                .build()),
                world::addLearner,
                () -> keys.compact(3));
        for (int i = 0; i < requests.size(); i++) {
            requests.get(i).run();
            assertThat(keys.revision()).as("after request %d", i).isEqualTo(3);
        }
        assertThat(eventsSince(3)).as("events of all that").containsExactly("PUT a 3");
    }

    @Test
    void r4_theSameBytesOnceMoreAreAChange() {
        keys.put("a", "1");
        keys.put("a", "1");

        assertThat(keys.get("a").getVersion()).isEqualTo(2);
        assertThat(keys.get("a").getModRevision()).isEqualTo(3);
        assertThat(eventsSince(2)).containsExactly("PUT a 2", "PUT a 3");
    }

    @Test
    void r179_watchersOfAMemberSeeWhatThatMemberHasApplied() {
        world.node(2).consensus().delivering = false;
        keys.put("a", "");
        assertThat(eventsSince(1)).isEmpty();

        world.node(2).consensus().delivering = true;
        world.log.deliver();
        assertThat(eventsSince(1)).containsExactly("PUT a 2");
    }

    /** All events of all keys that the second member shows, as kind, key and revision. */
    private List<String> eventsSince(long revision) {
        StreamAnswers<WatchAnswer> answers = new StreamAnswers<>();
        world.node(2)
                .service(Watch.class)
                .open(EngineWorld.CALLER, answers)
                .request(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(ALL_AFTER)
                                .setRangeEnd(ALL_AFTER)
                                .setStartRevision(revision))
                        .build());
        world.run(Duration.ofSeconds(1));
        return answers.elements.stream()
                .flatMap(answer -> answer.toMessage().getEventsList().stream())
                .map(RevisionsTest::describe)
                .toList();
    }

    private static String describe(Event event) {
        return event.getType() + " " + event.getKv().getKey().toStringUtf8() + " "
                + event.getKv().getModRevision();
    }
}
