package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;

/**
 * Adapts an extension point to the search. The implementing class has a {@code main} method, which passes an instance to
 * {@link Search#serve}. Experimental until plug-in authors need to call it.
 */
@Experimental
public interface Subject<S extends Step<S>> {
    /** The instance of the contract class. */
    Object contract();

    /** The rule that is violated if a scenario fails only with slices. */
    String sliceRule();

    /** The steps for a seed. */
    List<S> steps(Sizes sizes);

    /** Scenarios with races, the simplest first. They run before the seeds. */
    default List<List<S>> races(Effort effort) {
        return List.of();
    }

    /** Steps that run with kills before the seeds, if there are any. */
    default List<S> killedSteps(Effort effort) {
        return List.of();
    }

    /** Scenarios of at most two steps, which make one large write durable. They run with kills, after {@link #killedSteps}. */
    default List<List<S>> largeWrites(Effort effort) {
        return List.of();
    }

    /** Repeats each operation that may acquire something, on a new instance of the plug-in. */
    default void checkLeaks(Leaks leaks) {}

    /** Runs the steps on a new instance of the plug-in, and throws if the plug-in differs from the model. */
    void run(List<S> steps, boolean sliced, Probe probe);

    /** Whether another process can run the plug-in, and a copy of its directory holds all of its data. */
    boolean canBeCopied();

    /** Opens what a kill left, and throws unless it meets the expectation that was passed to {@link Probe#killable}. */
    void recover(Path directory, Serializable expectation, Probe probe);
}
