package io.kvorum.benchmarks.interfaces;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.benchmarks.growth.Session;
import io.kvorum.benchmarks.result.Table;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TurnsTest {
    private static final List<String> SIDES = List.of("own", "other");

    private final Turns turns = new Turns(3, 0, 1, new PrintWriter(new StringWriter()));

    @Test
    void theSidesAlternateAndTheFirstRoundDoesNotCount() throws InterruptedException {
        List<String> order = new ArrayList<>();

        turns.warm("api", Size.SMALL, SIDES, (side, timer) -> {
            order.add(side);
            timer.add("call", order.size());
        });

        assertThat(order).containsExactly("own", "other", "other", "own", "own", "other", "other", "own");
        assertThat(rows(turns.timings().table())).containsExactly("| api | call | 5,000 | 6,000 | 0.83 |  |  |  |");
    }

    @Test
    void theWorstRatioOfEitherInputComesFirst() {
        add("a", "fast", Size.SMALL, 1, 4);
        turns.timer("a", Size.SMALL, 0).add("alone", 9);
        add("a", "slow when large", Size.SMALL, 1, 2);
        add("a", "slow when large", Size.LARGE, 3, 1);
        add("b", "slow", Size.SMALL, 2, 1);

        assertThat(rows(turns.timings().table()))
                .containsExactly(
                        "| a | slow when large | 1,000 | 2,000 | 0.5 | 3,000 | 1,000 | 3 |",
                        "| b | slow | 2,000 | 1,000 | 2 |  |  |  |",
                        "| a | fast | 1,000 | 4,000 | 0.25 |  |  |  |",
                        "| a | alone | 9,000 |  |  |  |  |  |");
        assertThat(rows(turns.timings().summary()))
                .containsExactly("| a | 3 | 0.5 | 1 | 1 | 3: slow when large |", "| b | 1 | 2 | 1 | 0 | 2: slow |");
    }

    @Test
    void aSideThatFailsIsReportedOnceAndTheOtherIsStillMeasured() throws InterruptedException {
        turns.cold("api", Size.LARGE, SIDES, (side, timer) -> {
            Session.expect("side", "own", side);
            timer.add("call", 1);
        });

        assertThat(turns.failures())
                .singleElement()
                .asString()
                .startsWith("api, LARGE, reference: ")
                .endsWith("expected own, but got other");
        assertThat(rows(turns.timings().table())).containsExactly("| api | call |  |  |  | 1,000 |  |  |");
    }

    private void add(String api, String operation, Size size, double own, double reference) {
        turns.timer(api, size, 0).add(operation, own);
        turns.timer(api, size, 1).add(operation, reference);
    }

    private static List<String> rows(Table table) {
        return table.markdown().lines().skip(2).toList();
    }
}
