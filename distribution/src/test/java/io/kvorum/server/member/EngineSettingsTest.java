package io.kvorum.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.bootstrap.Settings;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.spi.MemberId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EngineSettingsTest {
    private static final NodeIdentity IDENTITY =
            new NodeIdentity(1, new MemberId(2), "raft", "chronicle", "mapdb", NodeIdentity.Stage.STARTED);

    @ParameterizedTest
    @CsvSource({"3,10", "4,4", "31,31", "32,10"})
    void r238_anEffortThatBcryptDoesNotKnowIsTheUsualOne(int asked, int counts) {
        assertThat(EngineSettings.of(Settings.of("--bcrypt-cost=" + asked), IDENTITY)
                        .authentication()
                        .passwordCost())
                .isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({"mapdb, --name=a, 8", "memory, --name=a, 2", "memory, --row-cache-bytes=16m, 16"})
    void theRowCacheOfAnInMemoryStorageIsSmallerByDefault(String storage, String flag, long mebibytes) {
        assertThat(EngineSettings.of(Settings.of("--memory-budget-bytes=64m", "--storage=" + storage, flag), IDENTITY)
                        .limits()
                        .rowCacheBytes())
                .isEqualTo(mebibytes << 20);
    }

    @ParameterizedTest
    @CsvSource({"--name=a, 24", "--storage=memory, 32", "--row-cache-bytes=16m, 34", "--state-memory-bytes=20m, 28"})
    void theStateAndTheRowCacheShareHalfOfABudgetUnlessTheirLimitsAreRaised(String flag, long mebibytes) {
        assertThat(EngineSettings.of(Settings.of("--memory-budget-bytes=48m", flag), IDENTITY)
                        .limits()
                        .stateAndCacheBytes())
                .isEqualTo(mebibytes << 20);
    }
}
