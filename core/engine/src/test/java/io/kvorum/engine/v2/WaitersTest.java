package io.kvorum.engine.v2;

import static io.kvorum.engine.v2.WaiterWorld.NOW;
import static io.kvorum.engine.v2.WaiterWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.CancelActions;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeysV2.Wait;
import io.kvorum.api.v2pb.Action;
import io.kvorum.engine.PlainCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who hears of which events. */
class WaitersTest {
    private final WaiterWorld world = new WaiterWorld();

    /** A client that waits, and what it has got; {@code end} when nothing more comes. */
    private static final class Client extends PlainCall implements Sink<KeyAnswer> {
        private final List<String> heard = new ArrayList<>();
        private final CancelActions cancelActions = new CancelActions();
        private int room = Integer.MAX_VALUE;

        @Override
        public boolean offer(KeyAnswer answer) {
            if (room-- <= 0) {
                return false;
            }
            heard.add(WaiterWorld.text(answer));
            return true;
        }

        @Override
        public boolean isReady() {
            return room > 0;
        }

        @Override
        public void onReady(Runnable signal) {}

        @Override
        public void complete() {
            heard.add("end");
        }

        @Override
        public void fail(KvorumException reason) {
            heard.add(reason.text());
        }

        @Override
        public boolean cancelled() {
            return cancelActions.isCancelled();
        }

        @Override
        public Registration onCancel(Runnable action) {
            return cancelActions.add(action);
        }

        void leave() {
            cancelActions.cancel();
            cancelActions.run();
        }
    }

    private Client await(Wait request) {
        Client client = new Client();
        world.waiters.await(client, request, client);
        world.simulation.settle();
        return client;
    }

    private Client await(String key) {
        return await(new Wait(key, false, false, 0));
    }

    private Client awaitBelow(String key) {
        return await(new Wait(key, true, false, 0));
    }

    private Client stream(String key) {
        return await(new Wait(key, true, true, 0));
    }

    @Test
    void v102_oneEventAndTheEnd() {
        Client client = await("/a");
        assertThat(client.heard).containsExactly("waiting @3");
        world.set("/a", "1");
        world.set("/a", "2");
        assertThat(client.heard).containsExactly("waiting @3", "set /a=1 @4/4", "end");
        assertThat(world.waiters.count()).isZero();
    }

    @Test
    void v104v105_whoHearsOfAnEvent() {
        Client directory = await("/a");
        Client below = awaitBelow("/a");
        Client all = awaitBelow("/");
        Client other = awaitBelow("/ab");
        world.set("/a/b/c", "1");
        assertThat(directory.heard).hasSize(1);
        assertThat(other.heard).hasSize(1);
        assertThat(below.heard).containsExactly("waiting @3", "set /a/b/c=1 @4/4", "end");
        assertThat(all.heard).isEqualTo(below.heard);
    }

    @Test
    void v104_whoWaitsForAnExistingKeyHearsThatItsDirectoryIsGone() {
        world.set("/a/b/c", "1");
        Client present = await("/a/b/c");
        Client absent = await("/a/b/d");
        Client similar = await("/a0");
        world.write(request(Action.DELETE, "/a").setRecursive(true));
        assertThat(present.heard).containsExactly("waiting @4", "delete /a/ @5/4 before /a/ @4/4", "end");
        assertThat(absent.heard).hasSize(1);
        assertThat(similar.heard).hasSize(1);
    }

    @Test
    void v94_hiddenNodesWakeOnlyThoseWhoAskForThem() {
        Client all = awaitBelow("/");
        Client hidden = awaitBelow("/d/_h");
        world.set("/d/_h/x", "1");
        assertThat(all.heard).hasSize(1);
        assertThat(hidden.heard).hasSize(3);
    }

    @Test
    void v106_thePastIsAnsweredAtOnceAndTheFutureWhenItComes() {
        world.set("/a", "1");
        world.set("/b", "1");
        world.set("/a", "2");
        assertThat(await(new Wait("/a", false, false, 5)).heard)
                .containsExactly("waiting @6", "set /a=2 @6/6 before /a=1 @4/4", "end");
        Client future = await(new Wait("/a", false, false, 8));
        world.set("/a", "3");
        assertThat(future.heard).hasSize(1);
        world.set("/a", "4");
        assertThat(future.heard).hasSize(3);
        assertThat(await(new Wait("/a", false, false, -1)).heard).hasSize(1);
    }

    @Test
    void v107_aThousandEventsAreRemembered() {
        for (int i = 0; i < 1_201; i++) {
            world.set("/x", "");
        }
        assertThat(await(new Wait("/a", false, false, 8)).heard)
                .containsExactly("401 the requested history has been cleared [205/8] @1204", "end");
        assertThat(await(new Wait("/x", false, true, 205)).heard).hasSize(2);
    }

    @Test
    void theRememberedEventsTakeBoundedMemory() {
        String large = "x".repeat(1 << 20);
        for (int i = 0; i < 40; i++) {
            world.set("/x", large);
        }
        assertThat(await(new Wait("/x", false, false, 10)).heard.get(0)).startsWith("401");
    }

    @Test
    void v108_thePastIsSearchedCoarsely() {
        world.set("/pq/_h", "1");
        world.write(request(Action.DELETE, "/pq").setRecursive(true));
        assertThat(await(new Wait("/pq", true, false, 4)).heard).contains("set /pq/_h=1 @4/4");
        assertThat(await(new Wait("/pqrs", false, false, 4)).heard).contains("delete /pq/ @5/4 before /pq/ @4/4");
    }

    @Test
    void v109_aStreamFromThePastGetsOneEvent() {
        world.set("/a", "1");
        Client client = await(new Wait("/a", false, true, 4));
        world.set("/a", "2");
        assertThat(client.heard).containsExactly("waiting @4", "set /a=1 @4/4");
    }

    @Test
    void v100v103v110_aStreamHearsNoRefreshAndTheEndOfItsKeyTwice() {
        world.set("/a", "1");
        Client client = stream("/a");
        world.write(request(Action.UPDATE, "/a").setRefresh(true).setTtl(1));
        world.expire(NOW + 1_500);
        assertThat(client.heard.subList(1, client.heard.size()))
                .containsExactly(
                        "expire /a @6/4 before /a=1 until 1001000 ttl 0 @5/4",
                        "expire /a @6/4 before /a=1 until 1001000 ttl 0 @5/4");
    }

    @Test
    void v111_aStreamThatDoesNotKeepUpIsEnded() {
        Client client = stream("/");
        client.room = 1;
        world.set("/a", "1");
        world.set("/a", "2");
        world.set("/a", "3");
        assertThat(client.heard).containsExactly("waiting @3", "set /a=1 @4/4", "end");
        assertThat(world.waiters.count()).isZero();
    }

    @Test
    void whoLeavesIsForgotten() {
        Client client = await("/a");
        assertThat(world.waiters.count()).isOne();
        client.leave();
        world.simulation.settle();
        assertThat(world.waiters.count()).isZero();
        Client gone = new Client();
        gone.leave();
        world.waiters.await(gone, new Wait("/a", false, false, 0), gone);
        world.simulation.settle();
        assertThat(world.waiters.count()).isZero();
    }

    @Test
    void whoWaitsAtTheStopIsTold() {
        Client client = await("/a");
        world.waiters.close();
        world.simulation.settle();
        assertThat(client.heard).containsExactly("waiting @3", "end");
        assertThat(await("/a").heard).containsExactly("etcdserver: server stopped");
    }

    @Test
    void whoWaitsGetsWhatASnapshotBrings() {
        WaiterWorld ahead = new WaiterWorld();
        ahead.set("/a", "1");
        world.takeOver(ahead);
        Client next = await("/a");
        Client stream = stream("/a");
        Client other = await("/b");
        ahead.set("/a", "2");
        ahead.set("/a", "3");
        world.takeOver(ahead);
        assertThat(next.heard).containsExactly("waiting @4", "set /a=2 @5/5 before /a=1 @4/4", "end");
        assertThat(stream.heard).hasSize(3);
        assertThat(other.heard).hasSize(1);

        for (int i = 0; i < 1_001; i++) {
            ahead.set("/x", "");
        }
        world.takeOver(ahead);
        assertThat(other.heard).containsExactly("waiting @4", "end");
    }

    @Test
    void v97_theLeaderEndsLifetimesByItsClock() {
        world.expiry.onLeading(7);
        world.time = world.runtime.clock().wallMilliseconds();
        world.write(request(Action.SET, "/a").setTtl(2));
        world.simulation.runFor(Duration.ofMillis(1_900));
        assertThat(world.expiries).isEmpty();
        world.simulation.runFor(Duration.ofMillis(400));
        assertThat(world.expiries).hasSize(1).first().asString().endsWith("in term 7");
        world.expiry.onFollowing();
        world.simulation.runFor(Duration.ofSeconds(5));
        assertThat(world.expiries).hasSize(1);
    }
}
