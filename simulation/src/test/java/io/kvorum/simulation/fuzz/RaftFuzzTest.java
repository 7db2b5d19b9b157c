package io.kvorum.simulation.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.Situation;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class RaftFuzzTest {
    @Test
    void aShortSearchReachesEverySituationAndFindsNothing() {
        ProtocolFuzzer.Result result = raft(true).search(Long.getLong("kvorum.fuzz.seed", 1), 500);

        assertThat(result.failure().map(ProtocolFuzzer.Failure::trace)).isEmpty();
        assertThat(Situation.values()).allMatch(situation -> result.coverage().of(situation.description()) > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void raftIsSafeAndRecovers(boolean preVote) {
        raft(preVote).verify(Path.of("target"));
    }

    @Test
    void theSameSeedsGiveTheSameRuns() {
        assertThat(raft(true).search(7, 20).coverage().toText())
                .isEqualTo(raft(true).search(7, 20).coverage().toText());
    }

    private static ProtocolFuzzer raft(boolean preVote) {
        return ProtocolFuzzer.of(new RaftPlugin().consensusFactories().get(0), Map.of("pre-vote", "" + preVote))
                .orElseThrow();
    }
}
