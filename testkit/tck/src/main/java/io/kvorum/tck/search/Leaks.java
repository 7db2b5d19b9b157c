package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import io.kvorum.tck.Await;
import io.kvorum.tck.DirectoryCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Repeats operations of a plug-in, and fails if one stops working, or if the plug-in holds more and more of a {@link Resource}. One
 * thread. Experimental until plug-in authors need to call it.
 */
@Experimental
public final class Leaks {
    /** Pools and caches may grow by this much. A member whose plug-in exceeds it without bound reaches a limit of the system in time. */
    private static final int GROWTH_MAX = 256;
    /** An operation that fails this early has another bug, which the scenarios can blame more precisely. */
    private static final int WARM_UP = 2;

    private final Probe probe = new Probe();
    private final Effort effort;
    private final Path root;
    private volatile boolean repeating;

    Leaks(Effort effort) {
        this.effort = effort;
        try {
            root = Files.createTempDirectory("leaks");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The threads that the plug-in starts inherit a new group, which tells them from those of other tests. */
    Optional<Finding> run(Consumer<Leaks> checks) {
        Optional<Finding> finding = probe.watch(new ThreadGroup("leaks"), watched -> checks.accept(this));
        try {
            DirectoryCopy.delete(root);
        } catch (UncheckedIOException stillOpen) {
            if (finding.isEmpty()) {
                throw stillOpen;
            }
        }
        return finding;
    }

    /** Whether the finding came from an operation that had worked before. */
    boolean isConclusive() {
        return repeating;
    }

    /** Names the rule that a leak violates, and returns the directory for the plug-in, which does not exist yet. */
    public Path begin(String rule) {
        probe.checking(rule);
        return root.resolve("data");
    }

    /**
     * Runs an operation about {@code times} times in a full search, and more often while the plug-in's resources grow.
     *
     * @param name describes the operation in a failure's message
     */
    public void repeat(String name, int times, Runnable operation) {
        repeat(name, times, EnumSet.complementOf(EnumSet.of(Resource.FILES)), operation);
    }

    /** Like {@link #repeat}, for an operation that must not leave files behind either. */
    public void repeatCountingFiles(String name, int times, Runnable operation) {
        repeat(name, times, EnumSet.allOf(Resource.class), operation);
    }

    private void repeat(String name, int times, Set<Resource> resources, Runnable operation) {
        run(name, operation, 0, WARM_UP);
        repeating = true;
        Map<Resource, Long> first = new EnumMap<>(Resource.class);
        resources.forEach(resource -> first.put(resource, resource.count(root)));
        Map<Resource, Long> last = new EnumMap<>(first);
        int wanted = effort.scale(times);
        boolean growing = true;
        // Doubling needs few counts, and stops a leak long before it could exhaust the limits of the test's process.
        for (int done = WARM_UP, end; done < wanted || (growing && done < 4 * GROWTH_MAX); done = end) {
            end = growing ? 2 * done : Math.min(2 * done, wanted);
            run(name, operation, done, end);
            growing = false;
            for (Map.Entry<Resource, Long> before : last.entrySet()) {
                long count = requireBounded(name, end, before.getKey(), first.getOrDefault(before.getKey(), 0L));
                growing |= 2 * (count - before.setValue(count)) >= end - done;
            }
        }
        repeating = false;
    }

    private void run(String name, Runnable operation, int from, int to) {
        for (int done = from; done < to; done++) {
            probe.checking(probe.rule());
            try {
                operation.run();
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        name + " worked " + done + " times, and then failed: " + Finding.describe(failure), failure);
            }
        }
    }

    /** The plug-in may release resources in the background. */
    private long requireBounded(String name, int done, Resource resource, long first) {
        long count = resource.count(root);
        if (count - first > GROWTH_MAX && !Await.holdsSoon(() -> resource.recount(root) - first <= GROWTH_MAX)) {
            throw new AssertionError("after " + done + " repetitions of " + name + ", the number of " + resource
                    + " had grown from " + first + " to " + count);
        }
        return count;
    }
}
