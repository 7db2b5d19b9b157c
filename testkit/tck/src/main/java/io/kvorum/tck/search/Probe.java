package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.tck.LaneHolder;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.Violation;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Tells the search what a running scenario is doing, so that an exception or a hang is blamed on the right rule.
 * Experimental until plug-in authors need to call it.
 */
@Experimental
public class Probe {
    static final String FIRST_START = "the first start";

    private static final int HANG_SECONDS = 60;

    private volatile String rule = "";
    private volatile String step = FIRST_START;
    private volatile boolean progressed;
    final AtomicInteger heldTasks = new AtomicInteger();

    private static final class Hang extends AssertionError {
        private static final long serialVersionUID = 1L;

        Hang() {
            super("a call did not return within " + HANG_SECONDS + " s");
        }
    }

    Probe() {}

    /** Names the rule that a failure from now on violates. Each call counts as progress. */
    public final void checking(String newRule) {
        if (!newRule.equals(rule)) {
            rule = newRule;
            ruleChanged();
        }
        progressed = true;
    }

    void ruleChanged() {}

    /** Names the step that runs from now on, for the message after a kill. */
    public final void executing(Step<?> newStep) {
        step = newStep.toString();
    }

    /** Ends a hold, and counts the tasks that it has really kept waiting. Returns whether there were any. */
    public final boolean release(LaneHolder lanes) {
        int held = lanes.release();
        heldTasks.addAndGet(held);
        return held > 0;
    }

    /** Throws if the plug-in or one of its tasks has halted the runtime. */
    public final void requireNotHalted(NodeRuntime runtime) {
        if (runtime instanceof ThreadedRuntime threaded && threaded.haltReason() != null) {
            checking(Violation.NO_RULE);
            throw new AssertionError("the member would have stopped: " + threaded.haltReason());
        }
    }

    final void reset() {
        rule = "";
        step = FIRST_START;
    }

    final String step() {
        return step;
    }

    /** Runs an operation that writes to {@code directory}. Whatever a kill leaves there meanwhile must meet the expectation. */
    public void killable(Path directory, Serializable expectation, Runnable operation) {
        operation.run();
    }

    final String rule() {
        return rule;
    }

    /** Runs a task on a new thread, which is abandoned if it makes no progress. */
    final Optional<Finding> watch(Consumer<Probe> task) {
        return watch(Thread.currentThread().getThreadGroup(), task);
    }

    final Optional<Finding> watch(ThreadGroup group, Consumer<Probe> task) {
        FutureTask<Boolean> future = new FutureTask<>(() -> task.accept(this), true);
        Thread thread = new Thread(group, future, "search");
        thread.setDaemon(true);
        thread.start();
        // A wait of the kit may time out first, and shrinking must not repeat that either.
        boolean stalled = false;
        for (int idle = 0; idle < HANG_SECONDS; idle = progressed ? 0 : idle + 1) {
            progressed = false;
            stalled |= idle > HANG_SECONDS / 2;
            try {
                future.get(1, TimeUnit.SECONDS);
                return Optional.empty();
            } catch (ExecutionException failed) {
                return Optional.of(Finding.of(rule, failed.getCause() == null ? failed : failed.getCause(), stalled));
            } catch (TimeoutException running) {
                // The loop checks for progress.
            } catch (InterruptedException interrupted) {
                future.cancel(true);
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the search was interrupted", interrupted);
            }
        }
        Hang hang = new Hang();
        hang.setStackTrace(thread.getStackTrace());
        Finding finding = Finding.of(rule, hang, true);
        future.cancel(true);
        return Optional.of(finding);
    }
}
