package io.kvorum.benchmarks.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slow only because the quick tier must run without {@code ps}. */
@Tag("slow")
final class PortableUsageTest {
    private static final long SELF = ProcessHandle.current().pid();

    @Test
    void agreesWithProc() {
        assumeTrue(ProcessUsage.HAS_PROC, "there is no /proc to compare with");

        // The figure from /proc includes the children.
        assertThat(PortableUsage.cpuSeconds(SELF)).isPositive().isLessThan(ProcessUsage.cpuSeconds(SELF) + 0.01);
        long resident = PortableUsage.residentBytes(SELF);
        assumeTrue(resident > 0, "ps is not installed");
        assertThat(resident).isCloseTo(ProcessUsage.residentBytes(SELF), withinPercentage(50));
    }
}
