package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static io.kvorum.engine.WatchedMember.longKey;
import static io.kvorum.engine.WatchedMember.ofPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.kvorum.engine.WatchedMember.Client;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A watcher that is behind costs about one row for each event that it receives. */
final class WatchCostTest {
    private final WatchedMember member = new WatchedMember();

    @Test
    void eachWatcherReadsOnlyItsPartOfALargeDeletion() {
        IntStream.range(100, 400).forEach(number -> member.fill("/" + number + "/", 20, "", 0));
        List<Client> clients = IntStream.range(100, 400)
                .mapToObj(number -> member.watch(ofPrefix("/" + number + "/")))
                .toList();

        member.deletePrefix("/");
        member.world.simulation.settle();

        assertThat(clients).allSatisfy(client -> assertThat(client.events()).hasSize(20));
        assertThat(member.rowsRead).isEqualTo(6_000);
    }

    @Test
    void watchersOfSingleKeysReadOneRowEachOfALargeDeletion() {
        member.fill("/", 6_000, "", 0);
        Client client = member.new Client();
        for (int i = 0; i < 6_000; i += 4) {
            client.watch(WatchCreateRequest.newBuilder().setKey(bytes(longKey("/", i))));
        }
        member.world.simulation.settle();

        member.deletePrefix("/");
        member.world.simulation.settle();

        assertThat(client.events()).hasSize(1_500);
        assertThat(member.rowsRead).isEqualTo(1_500);
    }

    @Test
    void resumedWatchersOfUnchangedKeysReadNothing() {
        IntStream.range(0, 100).forEach(number -> member.keys.put("/config/" + number, ""));
        putRepeatedly("/busy", 2_000);
        Client client = member.new Client();

        for (int i = 0; i < 100; i++) {
            client.watch(ofPrefix("/config/" + i).setStartRevision(200 + 10 * i));
        }
        client.watch(ofPrefix("/").setStartRevision(2).addFilters(FilterType.NOPUT));
        member.world.simulation.settle();
        member.keys.put("/config/0", "live");
        member.world.simulation.settle();

        assertThat(client.events()).hasSize(1);
        assertThat(member.rowsRead)
                .as("only the filtered watcher tries the history")
                .isLessThan(100);
    }

    @Test
    void watchersOfOneRangeShareTheirReadsFromAnyRevision() {
        putRepeatedly("/busy", 3_000);
        List<Client> clients = IntStream.range(0, 30)
                .mapToObj(number -> member.new Client().watch(ofPrefix("/").setStartRevision(2 + 100 * number)))
                .toList();

        member.world.simulation.settle();

        for (int i = 0; i < clients.size(); i++) {
            assertThat(clients.get(i).events()).hasSize(3_000 - 100 * i);
        }
        assertThat(member.rowsRead).isLessThan(2 * 3_000);
    }

    private void putRepeatedly(String key, int times) {
        for (int i = 0; i < times; i++) {
            member.keys.put(key, "");
        }
    }
}
