package io.kvorum.state.v2;

import static io.kvorum.state.v2.KeyWorld.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.v2.StoreCounts.Outcomes;
import io.kvorum.api.v2pb.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UpdateProbeTest {
    private final KeyWorld world = new KeyWorld();

    @ParameterizedTest
    @CsvSource({
        "/missing, false, 0, 1", "/missing, true, 0, 1",
        "/d/file/below, false, 0, 1", "/d/file/below, true, 0, 1",
        "/d/file, false, 0, 0", "/d/file, true, 0, 0",
        "/d, false, 0, 0", "/d, true, 0, 0"
    })
    void aProbeCountsAsAnUpdateUnlessTheUpdateFollows(String path, boolean refresh, long successes, long failures) {
        world.set("/d/file", "x");

        world.write(UpdateProbe.of(
                request(Action.UPDATE, path).setRefresh(refresh).setTtl(5).build())
                .toBuilder());

        assertThat(counted(Action.UPDATE)).isEqualTo(new Outcomes(successes, failures));
        assertThat(counted(Action.COMPARE_AND_SWAP)).isEqualTo(new Outcomes(0, 0));
        assertThat(world.get("/d/file")).contains("/d/file=x");
    }

    @ParameterizedTest
    @CsvSource({"/missing, 0, 1", "/d/file/below, 0, 1", "/d/file, 1, 0", "/d, 0, 0"})
    void theRefreshThatEarlierReleasesWroteAsAProbeIsStillApplied(String path, long successes, long failures) {
        world.set("/d/file", "x");

        world.write(request(Action.UPDATE, path)
                .setRefresh(true)
                .setTtl(5)
                .setInOrder(true)
                .setValue("-"));

        assertThat(counted(Action.UPDATE)).isEqualTo(new Outcomes(successes, failures));
        assertThat(world.get("/d/file")).contains("/d/file=x");
    }

    @Test
    void aClientsOwnRequestsAreNoProbes() {
        world.set("/file", "x");

        world.write(request(Action.COMPARE_AND_SWAP, "/file").setPreviousIndex(-1));
        world.write(request(Action.CREATE, "/queue").setInOrder(true));

        assertThat(counted(Action.COMPARE_AND_SWAP)).isEqualTo(new Outcomes(0, 1));
        assertThat(counted(Action.CREATE)).isEqualTo(new Outcomes(1, 0));
    }

    private Outcomes counted(Action action) {
        return world.keys.counts(0).outcomes().get(action);
    }
}
