package io.kvorum.state.v2;

import io.kvorum.api.v2.KeyAnswer;
import java.util.function.Predicate;

/** Hears what has happened to the keys of the v2 API, when readers see it. Apply lane; no method blocks. */
public interface KeyListener {
    /** Hears nothing. */
    KeyListener NONE = new KeyListener() {
        @Override
        public void changed(KeyAnswer.Event event, Predicate<KeyPath> removed) {}

        @Override
        public void replaced(long seen) {}
    };

    /**
     * A key has changed; not told if only its lifetime did (V100).
     *
     * @param removed whether a path from the key on led somewhere before all that was taken away; null if nothing was
     */
    void changed(KeyAnswer.Event event, Predicate<KeyPath> removed);

    /**
     * The state was exchanged for a later one.
     *
     * @param seen index up to which everything was told
     */
    void replaced(long seen);
}
