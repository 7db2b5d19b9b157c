package io.kvorum.benchmarks.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class ScenarioTest {
    private static Scenario warmUp(String... options) {
        Scenario scenario = CommandLine.populateCommand(new Scenario(), options);
        scenario.validate();
        return scenario.forWarmUp();
    }

    @Test
    void theWarmUpIsBoundedWhateverTheSizeOfTheRun() {
        Scenario large = warmUp("--store-gigabytes=30", "--seconds=1800");
        assertThat(large.seconds).isEqualTo(30);
        assertThat(large.pods()).isEqualTo(10_000);
        assertThat(large.historyBytes()).isZero();
        assertThat(warmUp("--pod-bytes=1000000").pods()).isEqualTo(120);
    }

    @Test
    void theWarmUpFollowsTheOptions() {
        Scenario small = warmUp("--nodes=5", "--seconds=2", "--no-prev-kv", "--compaction-interval=0");
        assertThat(small.seconds).isEqualTo(2);
        assertThat(small.pods()).isEqualTo(50);
        assertThat(small.prevKv).isFalse();
        assertThat(small.compactionInterval).isZero();
        assertThat(warmUp("--event-rate=0").eventRate).isZero();
        assertThat(warmUp("--get-rate=0").getRate).isZero();
        assertThat(warmUp("--scan-interval=0").scanInterval).isZero();
        assertThat(warmUp("--warmup=45").seconds).isEqualTo(45);
        assertThat(warmUp("--warmup=0").seconds).isZero();
        assertThatThrownBy(() -> warmUp("--warmup=-1")).hasMessage("--warmup must not be negative");
    }
}
