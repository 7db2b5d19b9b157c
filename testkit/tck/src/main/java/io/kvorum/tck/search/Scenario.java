package io.kvorum.tck.search;

import java.io.Serializable;
import java.util.List;

/**
 * The steps of one run of the search.
 *
 * @param sliced whether the plug-in gets slices of larger arrays
 */
record Scenario<S extends Step<S>>(List<S> steps, boolean sliced, Mode mode) implements Serializable {
    enum Mode {
        /** The steps run in the test's JVM. */
        LOCAL,
        /** They run in a {@link WriterProcess}, so that a crash in a native library is a finding like any other. */
        FORKED,
        /** That process is also killed during its operations. */
        KILLED
    }

    boolean kills() {
        return mode == Mode.KILLED;
    }

    Scenario<S> with(List<S> otherSteps) {
        return new Scenario<>(List.copyOf(otherSteps), sliced, mode);
    }
}
