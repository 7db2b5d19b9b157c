package io.kvorum.engine.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Reply;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.state.mvcc.row.RowMeter;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class BoundedReadsTest {
    private static final int MIB = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final Simulation simulation = new Simulation(1);
    private final SimulatedRuntime runtime = new SimulatedRuntime(simulation, "n", Path.of("n"));
    private final MemoryBudget budget = new MemoryBudget(48 * MIB);
    private final BoundedReads reads = new BoundedReads(runtime.clock(), budget, new ReadLanes(runtime), TIMEOUT);
    private final List<String> heard = new ArrayList<>();

    private FakeCall read(String name, int rows) {
        FakeCall call = new FakeCall(budget);
        reads.run(call, reply(name), meter -> collect(meter, rows));
        simulation.settle();
        return call;
    }

    private static int collect(RowMeter meter, int rows) {
        meter.expect(rows);
        for (int i = 0; i < rows; i++) {
            meter.add(MIB);
        }
        return rows;
    }

    private Reply<Integer> reply(String name) {
        return Reply.of(
                rows -> heard.add(name + " " + rows),
                failure -> heard.add(name + " " + failure.status() + " " + failure.text()));
    }

    @Test
    void aReadThatDoesNotFitWaitsWithoutAnythingAndReadsAgain() {
        FakeCall first = read("first", 20);
        FakeCall second = read("second", 25);
        assertThat(heard).containsExactly("first 20");
        assertThat(second.taken).as("of one who waits").isZero();
        first.give(first.taken);
        simulation.settle();
        assertThat(heard).containsExactly("first 20", "second 25");
        assertThat(second.taken).isGreaterThan(25 * MIB);
        simulation.runFor(TIMEOUT);
        assertThat(heard).hasSize(2);
    }

    @Test
    void theListOfSelectedKeysTakesMemoryBeforeAnyRowIsRead() {
        for (long mebibytes : List.of(20L, 40L)) {
            reads.run(new FakeCall(budget), reply("selection"), meter -> {
                meter.select(mebibytes * MIB);
                return 0;
            });
            simulation.settle();
            assertThat(budget.taken()).isEqualTo(20 * MIB);
        }
        assertThat(heard).containsExactly("selection 0");
    }

    @Test
    void rowsThatASortHasDroppedTakeNoMemory() {
        reads.run(new FakeCall(budget), reply("sorted"), meter -> {
            for (int i = 0; i < 100; i++) {
                collect(meter, 1);
                meter.release(MIB);
            }
            return collect(meter, 1);
        });
        simulation.settle();
        assertThat(heard).containsExactly("sorted 1");
        assertThat(budget.taken()).isLessThan(2 * MIB);
    }

    @Test
    void nobodyWaitsForMemoryLongerThanForAnythingElse() {
        FakeCall first = read("first", 20);
        FakeCall second = read("second", 25);
        simulation.runFor(TIMEOUT);
        assertThat(heard).containsExactly("first 20", "second UNKNOWN etcdserver: too many requests");
        first.give(first.taken);
        simulation.settle();
        assertThat(second.taken).as("what came too late").isZero();
        assertThat(budget.taken()).isZero();
    }

    @Test
    void whoHasALaterDeadlineMayWaitForIt() {
        FakeCall first = read("first", 20);
        FakeCall second = new FakeCall(budget);
        second.deadline = runtime.clock().nanoseconds() + 3 * TIMEOUT.toNanos();
        reads.run(second, reply("second"), meter -> collect(meter, 25));
        simulation.runFor(TIMEOUT.multipliedBy(2));
        assertThat(heard).containsExactly("first 20");
        first.give(first.taken);
        simulation.settle();
        assertThat(heard).containsExactly("first 20", "second 25");
    }

    @Test
    void anAnswerThatNeverFitsIsRefusedWithAHint() {
        read("much", 40);
        assertThat(heard)
                .singleElement()
                .asString()
                .startsWith("much RESOURCE_EXHAUSTED")
                .endsWith("set a limit on the range, or use RangeStream");
        assertThat(budget.taken()).isZero();
    }

    @Test
    void whileMemoryIsWithheldAResponseThatCannotFitIsRejectedAtOnce() {
        budget.withhold(18 * MIB);
        read("list", 30);
        FakeCall get = read("get", 1);
        get.give(get.taken);
        FakeCall shorter = read("shorter", 19);
        shorter.give(shorter.taken);
        budget.withhold(0);
        read("list", 30);

        assertThat(heard.get(0)).startsWith("list RESOURCE_EXHAUSTED").contains("--client-memory-bytes", "compact");
        assertThat(heard.subList(1, heard.size())).containsExactly("get 1", "shorter 19", "list 30");
    }

    @Test
    void aWaitingReadThatNoLongerFitsDoesNotBlockTheQueue() {
        FakeCall first = read("first", 10);
        read("list", 30);
        FakeCall get = read("get", 1);
        budget.withhold(18 * MIB);
        first.give(first.taken);
        simulation.settle();
        get.give(get.taken);
        simulation.settle();

        assertThat(heard).hasSize(3).contains("get 1").anyMatch(one -> one.startsWith("list RESOURCE_EXHAUSTED"));
        assertThat(budget.taken()).isEqualTo(18 * MIB);
    }

    @Test
    void aCallThatWasGivenUpIsNotRead() {
        FakeCall call = new FakeCall(budget);
        call.cancelled = true;
        reads.run(call, reply("gone"), meter -> {
            throw new AssertionError("read for nobody");
        });
        simulation.settle();
        assertThat(heard).containsExactly("gone CANCELED context canceled");
    }

    @Test
    void largeResponsesDoNotPileUpBeforeABusyTransportThread() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        Executor busy = tasks::add;
        for (String name : List.of("first", "second", "third")) {
            FakeCall call = new FakeCall(budget);
            call.home = busy;
            reads.run(call, reply(name), meter -> collect(meter, 5));
            simulation.settle();
        }
        assertThat(budget.taken()).as("the rows of one response").isLessThan(6 * MIB);
        read("on another thread", 1);
        while (!tasks.isEmpty()) {
            tasks.remove().run();
            simulation.settle();
        }
        assertThat(heard).containsExactly("on another thread 1", "first 5", "second 5", "third 5");
    }
}
