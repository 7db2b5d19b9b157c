package io.kvorum.client.background;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The completion of an asynchronous call, which runs the application's dependent stages. Each depth has its own threads, so stages that
 * wait for their own calls cannot take the threads that complete those calls.
 */
public final class Stage implements Runnable {
    static final int DEPTHS = 4;

    private static final ThreadLocal<@Nullable Stage> CURRENT = new ThreadLocal<>();

    final int depth;

    private @Nullable Runnable completion;
    private volatile boolean returned;

    /** An endless chain stays above the last depth, which is for calls that a running stage may be waiting for. */
    Stage(@Nullable Stage parent, Runnable completion) {
        depth = Math.min(depthBelow(parent), parent == null || parent.returned ? DEPTHS - 2 : DEPTHS - 1);
        this.completion = completion;
    }

    /** The stage that this thread is running; null for none. */
    public static @Nullable Stage current() {
        return CURRENT.get();
    }

    /** The depth of a call that this stage starts; 0 for null. */
    public static int depthBelow(@Nullable Stage parent) {
        return parent == null ? 0 : parent.depth + 1;
    }

    @Override
    public void run() {
        Runnable once = Objects.requireNonNull(completion);
        completion = null; // the calls that it starts must not keep its response
        CURRENT.set(this);
        try {
            once.run();
        } finally {
            returned = true;
            CURRENT.remove();
        }
    }
}
