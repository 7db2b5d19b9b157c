package io.kvorum.tck.search;

import java.io.Serializable;
import java.util.List;

/**
 * The steps of one run of the search.
 *
 * @param sliced whether the plug-in gets slices of larger arrays
 * @param kills whether the steps run in a {@link WriterProcess}
 */
record Scenario<S extends Step<S>>(List<S> steps, boolean sliced, boolean kills) implements Serializable {
    Scenario<S> with(List<S> otherSteps) {
        return new Scenario<>(List.copyOf(otherSteps), sliced, kills);
    }
}
