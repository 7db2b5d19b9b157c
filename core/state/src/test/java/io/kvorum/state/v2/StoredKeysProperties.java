package io.kvorum.state.v2;

import static io.kvorum.state.v2.KeyWorld.NOW;
import static io.kvorum.state.v2.KeyWorld.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageCorruptionException;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Whatever was done, the rows tell the state: keys, lifetimes, events and numbers. */
class StoredKeysProperties {
    private static final String[] NAMES = {"/a", "/b", "/_c", "/a/a", "/a/b/c", "/b/a", "/b/a/d/e", "/"};

    @Property(tries = 200)
    void v5_aRestartChangesNothing(@ForAll long seed) {
        Random random = new Random(seed);
        KeyWorld world = new KeyWorld();
        KeyWorld restarted = new KeyWorld();
        for (int step = 0; step < 60; step++) {
            KeyWriteRequest.Builder request = any(random, step);
            world.time = NOW + step * 1_000L;
            restarted.time = world.time;
            assertThat(restarted.write(request)).isEqualTo(world.write(request));
            if (random.nextInt(5) == 0) {
                restarted.restart();
                assertThat(restarted.keys.bytes()).isEqualTo(world.keys.bytes());
            }
            if (random.nextInt(10) == 0) {
                world.expire(world.time);
                restarted.expire(world.time);
            }
            assertThat(restarted.getAll("/")).isEqualTo(world.getAll("/"));
        }
        assertThat(restarted.rows).isEqualTo(world.rows);
    }

    private static KeyWriteRequest.Builder any(Random random, int step) {
        Action[] actions = {
            Action.SET,
            Action.SET,
            Action.CREATE,
            Action.UPDATE,
            Action.COMPARE_AND_SWAP,
            Action.DELETE,
            Action.COMPARE_AND_DELETE
        };
        KeyWriteRequest.Builder request = request(
                        actions[random.nextInt(actions.length)], NAMES[random.nextInt(NAMES.length)])
                .setDirectory(random.nextInt(3) == 0)
                .setRecursive(random.nextInt(3) == 0)
                .setInOrder(random.nextInt(3) == 0);
        if (random.nextInt(3) == 0) {
            request.setTtl(random.nextInt(60)).setRefresh(random.nextInt(3) == 0);
        }
        return request.getRefresh() ? request : request.setValue(random.nextBoolean() ? "" : "v" + step);
    }

    /** Some changes show in no key, so places are left out. */
    @Example
    void v107_eventsTakeThePlacesOfThoseThatAreTooOld() {
        KeyWorld world = new KeyWorld();
        KeyWorld restarted = new KeyWorld();
        for (int step = 0; step < 2 * EventHistory.INDEXES + 7; step++) {
            for (KeyWorld each : List.of(world, restarted)) {
                each.keys.skipIndexes(step % 100 == 0 ? 3 : 0);
                each.set("/a", "v" + step);
            }
            if (step % 300 == 0) {
                restarted.restart();
            }
        }
        assertThat(restarted.rows).isEqualTo(world.rows);
        assertThat(world.rows.keySet().stream().filter(key -> key.get(0) == KeyRows.EVENT))
                .hasSize(EventHistory.INDEXES - 30);
    }

    @Example
    void v107_theRememberedEventsTakeBoundedRoom() {
        KeyWorld world = new KeyWorld();
        for (int i = 0; i < 40; i++) {
            world.set("/x", "x".repeat(1 << 20));
        }
        assertThat(world.rows.keySet().stream().filter(key -> key.get(0) == KeyRows.EVENT))
                .hasSize(15);
    }

    @Example
    void rowsThatDoNotBelongTogetherAreRefused() {
        KeyWorld world = new KeyWorld();
        world.set("/a/b", "1");
        TreeMap<Bytes, Bytes> unfinished = new TreeMap<>(world.rows);
        unfinished.pollLastEntry();
        assertThatThrownBy(() -> world.takeOver(unfinished))
                .isInstanceOf(StorageCorruptionException.class)
                .hasMessageContaining("the row that stores their index is missing");

        TreeMap<Bytes, Bytes> withoutDirectory = new TreeMap<>(world.rows);
        withoutDirectory.keySet().removeIf(key -> key.get(0) == 'n' && key.get(8) == 1);
        assertThatThrownBy(() -> world.takeOver(withoutDirectory))
                .isInstanceOf(StorageCorruptionException.class)
                .hasMessageContaining("parent directory is missing");
    }
}
