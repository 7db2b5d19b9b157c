package io.kvorum.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.mvccpb.Event;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One revision deletes keys whose values are too many to encode at once. */
final class LargeResponsesTest {
    private static final int KEYS = 300;
    private static final String VALUE = "v".repeat(50_000);
    private static final List<String> NAMES =
            IntStream.range(0, KEYS).mapToObj(number -> "k" + (1_000 + number)).toList();

    private final WatchWorld world = new WatchWorld();
    private final FakeWatchClient client = world.open();

    @BeforeEach
    void fill() {
        NAMES.forEach(name -> world.commit(name + "=" + VALUE));
    }

    private static void watchAll(FakeWatchClient client, boolean fragment) {
        client.create(request -> request.setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .setPrevKv(true)
                .setFragment(fragment));
    }

    private void deleteAll(boolean large) {
        world.settle();
        client.answers().clear();
        world.history.largeFrom = large ? KEYS : Integer.MAX_VALUE;
        world.commit(NAMES.stream().map(name -> "-" + name).toArray(String[]::new));
    }

    private static void assertAllDeletions(List<WatchAnswer> answers) {
        List<Event> events = answers.stream()
                .flatMap(answer -> answer.toMessage().getEventsList().stream())
                .toList();
        assertThat(events)
                .extracting(event -> event.getKv().getKey().toStringUtf8())
                .isEqualTo(NAMES);
        assertThat(events).allMatch(event -> event.getPrevKv().getValue().size() == VALUE.length());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void r176_withoutFragmentsTheRevisionIsOneResponse(boolean large) {
        watchAll(client, false);
        deleteAll(large);

        assertThat(client.answers()).hasSize(1);
        assertAllDeletions(client.answers());
        assertThat(world.clientMemory.taken()).isZero();
        client.answers().clear();
        world.commit("k=later");
        assertThat(client.take()).containsExactly("#0 @303 k=later/303");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void r189_fragmentsAreReadOnlyAsTheClientTakesThem(boolean large) {
        watchAll(client, true);
        world.settle();
        client.read(0);
        deleteAll(large);
        assertThat(world.history.previousValuesRead).isLessThan(KEYS);

        client.read(Long.MAX_VALUE);
        world.settle();

        List<WatchAnswer> answers = client.answers();
        assertAllDeletions(answers);
        assertThat(answers).hasSize(8).allMatch(answer -> answer.encodedSize() < WatchWorld.LIMITS.fragmentBytes());
        assertThat(answers)
                .extracting(WatchAnswer::fragment)
                .containsOnlyOnce(false)
                .endsWith(false);
    }

    @Test
    void r189_noOtherResponseComesBetweenTheFragments() {
        watchAll(client, true);
        watchAll(client, true);
        client.watch("other");
        world.settle();
        client.read(0);
        deleteAll(true);
        world.commit("other=1");
        client.watch("new");
        world.settle();

        for (int i = 0; i < 20; i++) {
            client.read(1);
            world.settle();
        }

        List<WatchAnswer> answers = client.answers();
        for (int i = 1; i < answers.size(); i++) {
            if (answers.get(i - 1).fragment()) {
                assertThat(answers.get(i).watchId())
                        .isEqualTo(answers.get(i - 1).watchId());
            }
        }
        for (long id : List.of(0L, 1L)) {
            assertAllDeletions(
                    answers.stream().filter(answer -> answer.watchId() == id).toList());
        }
        answers.removeIf(answer -> answer.watchId() < 2);
        assertThat(client.take()).containsExactlyInAnyOrder("#2 @303 other=1/303", "#3 @303 created");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatcherThatEndsBetweenItsFragmentsLetsTheOthersContinue(boolean compacted) {
        watchAll(client, true);
        client.watch("other");
        world.settle();
        client.read(0);
        deleteAll(false);
        long later = world.commit("other=1").revision();

        if (compacted) {
            world.history.compact(later);
        } else {
            client.cancel(0);
        }
        world.settle();
        client.read(Long.MAX_VALUE);
        world.settle();

        client.answers().removeIf(WatchAnswer::fragment);
        assertThat(client.take())
                .containsExactly(
                        compacted ? "#0 @0 canceled compacted:303" : "#0 @303 canceled", "#1 @303 other=1/303");
    }

    @Test
    void watchersOfFewKeysReadOnlyTheirPartOfALargeRevision() {
        NAMES.subList(0, 200).forEach(client::watch);
        deleteAll(true);

        assertThat(client.take()).hasSize(200).contains("#7 @302 -k1007/302");
        assertThat(world.history.changesRead).isEqualTo(200);
    }

    @Test
    void aCompactionRightAfterALargeRevisionSparesWatchersOfOtherKeys() {
        client.watch("other");
        world.settle();
        client.answers().clear();
        world.history.largeFrom = KEYS;

        world.commitSilently(NAMES.stream().map(name -> "-" + name).toArray(String[]::new));
        world.history.compact(world.commitSilently("other=1").revision());
        world.settle();

        assertThat(client.take()).containsExactly("#0 @303 other=1/303");
        assertThat(world.history.changesRead).isZero();
    }

    @Test
    void aResponseThatWaitsForMemoryDelaysNoOther() {
        FakeWatchClient other = world.open();
        watchAll(client, false);
        watchAll(other, true);
        world.settle();
        other.answers().clear();
        world.clientMemory.takeAnyway(world.clientMemory.largest() + (20 << 20));

        deleteAll(true);

        assertThat(client.answers()).isEmpty();
        assertAllDeletions(other.answers());
    }

    @Test
    void aResponseWaitsForMemoryAndItsWatcherIsCancelledIfNoneIsFreed() {
        watchAll(client, false);
        long all = world.clientMemory.largest();
        world.clientMemory.takeAnyway(all + all / 4);
        deleteAll(false);
        world.simulation.runFor(Duration.ofSeconds(30));
        assertThat(client.answers()).isEmpty();

        world.simulation.runFor(Duration.ofSeconds(40));

        assertThat(client.take()).singleElement().asString().contains("canceled", "the events of revision 302 need");
    }
}
