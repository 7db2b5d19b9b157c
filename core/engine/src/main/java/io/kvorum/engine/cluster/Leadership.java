package io.kvorum.engine.cluster;

import io.kvorum.engine.component.Component;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Tells listeners whether this member leads and has applied all entries of earlier terms. Any thread. */
public final class Leadership implements Component {
    private final List<Consumer<Boolean>> listeners = new ArrayList<>();
    private boolean leading;

    /** The listener gets the current state, and then each change. It runs under this object's lock, and must not block */
    public synchronized void listen(Consumer<Boolean> listener) {
        listeners.add(listener);
        listener.accept(leading);
    }

    @Override
    public synchronized void onLeading(long term) {
        // Another member may have led between two terms of this one.
        change(false);
        change(true);
    }

    @Override
    public synchronized void onFollowing() {
        change(false);
    }

    private void change(boolean now) {
        if (leading != now) {
            leading = now;
            listeners.forEach(listener -> listener.accept(now));
        }
    }
}
