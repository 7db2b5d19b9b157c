package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MemoryFloorTest {
    @Test
    void onlyAKnownSizeBelowTheMinimumCausesAWarning() {
        assertThat(MemoryFloor.warning(511L << 20)).get().asString().contains("511 MiB", "512 MiB", "1 GiB");
        assertThat(MemoryFloor.warning(512L << 20)).isEmpty();
        assertThat(MemoryFloor.warning(0)).isEmpty();
    }
}
