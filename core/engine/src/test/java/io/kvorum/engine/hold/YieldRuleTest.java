package io.kvorum.engine.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.hold.YieldRule.Room;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The room is measured once a second for a minute. */
final class YieldRuleTest {
    private static final long MARGIN = 32;
    private static final long NEGLIGIBLE = 4;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private long allowance;
    private boolean awaited;
    private IntToLongFunction writes = second -> second;

    @Test
    void noClientYieldsWhileTheRoomIsNotFalling() {
        assertThat(secondOfYield(second -> MARGIN + 1, second -> UNKNOWN)).isEmpty();
    }

    @Test
    void steadyWritersHaveFiveSecondsLeft() {
        assertThat(secondOfYield(second -> 2_000 - 100L * second, second -> UNKNOWN))
                .hasValue(16);
    }

    @Test
    void aBurstAfterIdleTimeHasHalfOfTheRoomLeft() {
        assertThat(secondOfYield(second -> 400 - 100L * Math.max(0, second - 30), second -> UNKNOWN))
                .hasValue(32);
    }

    @Test
    void aClientThatHoldsLessThanIsFreeStays() {
        assertThat(secondOfYield(second -> Math.max(51, 2_000 - 100L * second), second -> 50))
                .isEmpty();
    }

    @Test
    void aClientThatHoldsNextToNothingStaysOnAFullMember() {
        assertThat(secondOfYield(second -> -10L * second, second -> NEGLIGIBLE - 1))
                .isEmpty();
    }

    @Test
    void aDropThatPrecedesTheHoldIsNoDemand() {
        assertThat(secondOfYield(second -> second < 9 ? 500 : 100, second -> second < 9 ? 0 : 400))
                .isEmpty();
    }

    @Test
    void aSingleDropThatLeavesMoreThanItTookIsNoDemand() {
        assertThat(secondOfYield(second -> second < 9 ? 90 : 50, second -> UNKNOWN))
                .isEmpty();
    }

    @Test
    void withinTheMarginAClientHasAGracePeriod() {
        assertThat(secondOfYield(second -> MARGIN, second -> UNKNOWN)).hasValue(5);
        assertThat(secondOfYield(second -> -100, second -> UNKNOWN)).hasValue(5);
    }

    @Test
    void growthBeyondTheLimitEndsTheGracePeriod() {
        assertThat(secondOfYield(second -> -100 - 2L * second, second -> UNKNOWN))
                .hasValue(2);
    }

    @Test
    void anAllowanceKeepsTheClientUntilWritersOrARequestWantTheSpace() {
        allowance = 1_000;
        assertThat(secondOfYield(second -> -100, second -> UNKNOWN)).isEmpty();
        assertThat(secondOfYield(second -> -100 - second / 20, second -> UNKNOWN))
                .as("the second of two rare writes")
                .hasValue(40);
        assertThat(secondOfYield(second -> -100 - 200L * second, second -> UNKNOWN))
                .as("half of the allowance")
                .hasValue(3);
        awaited = true;
        assertThat(secondOfYield(second -> -100, second -> UNKNOWN)).hasValue(3);
        assertThat(secondOfYield(second -> MARGIN + 1, second -> UNKNOWN)).isEmpty();
    }

    @Test
    void anAllowanceKeepsTheClientWhileSmallWritesFitBelowTheLimit() {
        allowance = 1_000;
        assertThat(secondOfYield(second -> MARGIN - second / 4, second -> UNKNOWN))
                .isEmpty();
    }

    @Test
    void withoutWritersAClientYieldsOnlyWithinTheMarginOrToAWaitingRequest() {
        writes = second -> 7;
        assertThat(secondOfYield(second -> MARGIN + 1, second -> UNKNOWN)).isEmpty();
        assertThat(secondOfYield(second -> second == 9 ? 400 : 1_000, second -> UNKNOWN))
                .isEmpty();
        assertThat(secondOfYield(second -> -1, second -> UNKNOWN)).hasValue(5);
        assertThat(secondOfYield(second -> MARGIN, second -> UNKNOWN)).hasValue(5);
        awaited = true;
        assertThat(secondOfYield(second -> NEGLIGIBLE + 1, second -> UNKNOWN)).hasValue(3);
    }

    @Test
    void aWriteCountsForFiveSeconds() {
        writes = second -> second < 20 ? 0 : 1;
        assertThat(secondOfYield(second -> second < 24 ? 1_000 : 400, second -> UNKNOWN))
                .hasValue(24);
        assertThat(secondOfYield(second -> second < 25 ? 1_000 : 400, second -> UNKNOWN))
                .isEmpty();
    }

    private OptionalInt secondOfYield(IntToLongFunction free, IntToLongFunction held) {
        YieldRule rule = new YieldRule();
        return IntStream.range(0, 60)
                .filter(second -> rule.mustYield(
                        Duration.ofSeconds(second).toNanos(),
                        new Room(free.applyAsLong(second), allowance, MARGIN, NEGLIGIBLE),
                        writes.applyAsLong(second),
                        held.applyAsLong(second),
                        awaited))
                .findFirst();
    }
}
