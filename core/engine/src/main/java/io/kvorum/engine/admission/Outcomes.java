package io.kvorum.engine.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Callers who get what came of one batch of commands, in one task per home executor instead of one per call: most of a
 * hand-over's price is the wake-up. One thread.
 */
public final class Outcomes {
    private final List<Executor> executors = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();

    /** Keeps one, whose outcome is noted, until {@link #deliver()}. */
    public void add(Pending<?, ?> pending) {
        Executor home = pending.context().homeExecutor();
        int index = 0;
        while (index < executors.size() && executors.get(index) != home) {
            index++;
        }
        if (index == executors.size()) {
            executors.add(home);
            groups.add(new Group());
        }
        groups.get(index).pending.add(pending);
    }

    /** Hands everything over and starts anew. */
    public void deliver() {
        for (int i = 0; i < executors.size(); i++) {
            executors.get(i).execute(groups.get(i));
        }
        executors.clear();
        groups.clear();
    }

    /** The callers of one executor. */
    private static final class Group implements Runnable {
        private final List<Pending<?, ?>> pending = new ArrayList<>();

        @Override
        public void run() {
            for (int i = 0; i < pending.size(); i++) {
                pending.get(i).finish();
            }
        }
    }
}
