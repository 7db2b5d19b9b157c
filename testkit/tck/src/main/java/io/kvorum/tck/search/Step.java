package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import java.io.Serializable;
import java.util.List;

/**
 * One step of a scenario. It must be valid after any other steps, because shrinking removes steps.
 * Experimental until plug-in authors need to call it.
 */
@Experimental
public interface Step<S> extends Serializable {
    /** Smaller or more basic steps to try in place of this one. Repeating the replacement must come to an end. */
    default List<S> simpler() {
        return List.of();
    }
}
