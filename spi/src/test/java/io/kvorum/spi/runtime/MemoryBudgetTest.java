package io.kvorum.spi.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(8 * MIB);
    private final List<String> granted = new ArrayList<>();

    @Test
    void aQuarterIsKeptForSmallAmounts() {
        assertThat(budget.tryTake(6 * MIB)).isTrue();
        assertThat(budget.tryTake(MIB)).as("a large amount").isFalse();
        assertThat(budget.tryTake(MemoryBudget.SMALL_BYTES)).as("a small one").isTrue();
        budget.give(6 * MIB);
        assertThat(budget.tryTake(MIB)).isTrue();
        assertThat(budget.taken()).isEqualTo(MIB + MemoryBudget.SMALL_BYTES);
    }

    @Test
    void manySmallStepsAreALargeAmount() {
        long has = 0;
        while (budget.tryTake(MemoryBudget.SMALL_BYTES, has)) {
            has += MemoryBudget.SMALL_BYTES;
        }
        assertThat(has).isEqualTo(6 * MIB);
        assertThat(budget.refused()).isEqualTo(1);
        assertThat(budget.tryTake(2 * MemoryBudget.SMALL_BYTES))
                .as("a middle amount")
                .isTrue();
    }

    @Test
    void manyWhoBelongTogetherLeaveAQuarterToOthers() {
        budget.takeLater(budget.largest(), () -> {});
        budget.takeLater(budget.largest(), () -> granted.add("never"));
        long together = budget.taken();
        while (budget.tryTakeSmall(4_096, together)) {
            together += 4_096;
        }
        assertThat(together).isBetween(6 * MIB - 4_096, 6 * MIB);
        assertThat(budget.tryTakeSmall(4_096, 0)).as("of somebody else").isTrue();
    }

    @Test
    void whatIsInUseIsTakenBeyondTheBound() {
        budget.takeAnyway(9 * MIB);
        assertThat(budget.tryTake(1)).isFalse();
        budget.give(2 * MIB);
        assertThat(budget.tryTake(1)).isTrue();
    }

    @Test
    void whoGivesUpHoldsUpNobody() {
        budget.tryTake(5 * MIB);
        Runnable first = () -> granted.add("first");
        budget.takeLater(4 * MIB, first);
        budget.takeLater(MIB, () -> granted.add("second"));
        budget.forget(first);
        assertThat(granted).containsExactly("second");
        budget.forget(first);
        budget.give(6 * MIB);
        assertThat(budget.taken()).isZero();
    }

    @Test
    void whoWaitsIsServedInOrder() {
        budget.tryTake(5 * MIB);
        budget.takeLater(4 * MIB, () -> granted.add("first"));
        budget.takeLater(MIB, () -> granted.add("second"));
        assertThat(granted).isEmpty();
        assertThat(budget.tryTake(MIB)).as("a large amount that has not waited").isFalse();
        assertThat(budget.tryTake(1)).as("a small amount").isTrue();
        budget.give(5 * MIB);
        assertThat(granted).containsExactly("first", "second");
        assertThat(budget.taken()).isEqualTo(5 * MIB + 1);
        assertThat(budget.waiting()).isZero();
    }

    @Test
    void whatFitsIsGrantedAtOnce() {
        assertThat(budget.takeLater(budget.largest(), () -> granted.add("all"))).isTrue();
        assertThat(granted).containsExactly("all");
    }

    @Test
    void whatNeverFitsIsToldBefore() {
        assertThat(budget.fits(5 * MIB)).isTrue();
        assertThat(budget.fits(6 * MIB)).isFalse();
        assertThatThrownBy(() -> budget.takeLater(7 * MIB, () -> {})).hasMessageContaining("exceed the whole budget");
    }

    @Test
    void theLargestAmountFitsBesideWithheldMemory() {
        budget.withhold(4 * MIB);
        assertThat(budget.fits(3 * MIB)).isFalse();
        assertThat(budget.tryTake(budget.largest())).isTrue();
        assertThat(budget.tryTake(MIB)).as("the quarter for small amounts").isFalse();

        budget.takeLater(MIB, () -> granted.add("after the return"));
        assertThat(granted).isEmpty();
        budget.withhold(0);
        assertThat(granted).containsExactly("after the return");
        assertThatThrownBy(() -> budget.withhold(4 * MIB + 1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aWaiterThatNoLongerFitsDoesNotBlockTheQueue() {
        budget.tryTake(2 * MIB);
        budget.takeLater(5 * MIB, () -> granted.add("first"));
        budget.takeLater(MIB, () -> granted.add("second"));
        budget.withhold(4 * MIB);
        assertThat(granted).isEmpty();
        budget.give(2 * MIB);
        budget.give(5 * MIB);
        assertThat(granted).containsExactly("first", "second");
    }

    @Test
    void onlySoManyWait() {
        budget.tryTake(6 * MIB);
        for (int i = 0; i < MemoryBudget.WAITING_MAX; i++) {
            assertThat(budget.takeLater(MIB, () -> {})).isTrue();
        }
        assertThat(budget.takeLater(MIB, () -> {})).isFalse();
    }

    @Test
    void anUnboundedBudgetTakesEverything() {
        MemoryBudget unbounded = new MemoryBudget(Long.MAX_VALUE);
        assertThat(unbounded.tryTake(1L << 50)).isTrue();
        assertThat(unbounded.tryTake(1L << 50)).isTrue();
    }
}
