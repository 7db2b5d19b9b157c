package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs one random scenario for each seed, and shrinks the first one that fails. The search runs once for a test class. Each rule has a test
 * that fails if the finding is blamed on that rule, so test reports name the right one.
 *
 * <p>The system property {@code kvorum.search.seed} sets the first seed, and {@code kvorum.search.seeds} their number.
 */
@Experimental
public final class Search implements BeforeEachCallback {
    private static final int DEFAULT_SEEDS = 84;
    /** Each scale of {@link Sizes} with and without kills. */
    private static final int DEFAULT_SEEDS_MIN = 21;
    /** Ends the default search after its minimum, so that a slow plug-in's tests still finish soon. */
    private static final Duration TIME_MAX = Duration.ofSeconds(45);

    private ExtensionContext.@Nullable Store classStore;

    private record Result(Optional<Finding> finding) {}

    @Override
    public void beforeEach(ExtensionContext context) {
        classStore = context.getParent().orElseThrow().getStore(ExtensionContext.Namespace.create(Search.class));
    }

    /** Throws an {@link AssertionError} if the search finds a violation of {@code rule}. */
    public void requireNoViolation(String rule, Subject<?> subject) {
        if (classStore == null) {
            throw new IllegalStateException("the search is not registered as a JUnit extension");
        }
        Optional<Finding> finding = classStore
                .getOrComputeIfAbsent(Result.class, key -> new Result(run(subject)), Result.class)
                .finding();
        if (finding.isPresent() && finding.get().rule().equals(rule)) {
            AssertionError failure = new AssertionError(finding.get().message());
            AssertionError origin = new AssertionError(finding.get().stackTrace());
            origin.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(origin);
            throw failure;
        }
    }

    /** The body of a subject's {@code main} method: runs the scenarios that the search sends, and then exits. */
    public static void serve(Subject<?> subject) throws IOException {
        WriterProgram.serve(subject);
    }

    private static <S extends Step<S>> Optional<Finding> run(Subject<S> subject) {
        long first = Long.getLong("kvorum.search.seed", 1);
        Integer requested = Integer.getInteger("kvorum.search.seeds");
        int seeds = requested == null ? DEFAULT_SEEDS : requested;
        int seedsMin = requested == null ? DEFAULT_SEEDS_MIN : requested;
        long deadline = System.nanoTime() + TIME_MAX.toNanos();
        boolean canKill = WriterProcess.isSupported() && canBeCopied(subject);
        try (Trials<S> trials = new Trials<>(subject)) {
            long seed = first;
            for (; seed < first + seeds && (seed < first + seedsMin || System.nanoTime() - deadline < 0); seed++) {
                boolean kills = canKill && seed % 3 == 0;
                Scenario<S> scenario = new Scenario<>(subject.steps(new Sizes(seed, kills)), true, kills);
                Optional<Finding> finding = trials.run(scenario);
                if (finding.isPresent()) {
                    System.out.println(
                            "Shrinking seed " + seed + ": " + finding.get().message());
                    return Optional.of(explain(seed, subject, new Shrinker<>(trials::run, scenario, finding.get())));
                }
            }
            System.out.println("The search passed " + (seed - first) + " of " + seeds + " seeds, "
                    + (canKill ? "with " + trials.kills() : "without") + " kills during operations");
            return Optional.empty();
        }
    }

    /** A plug-in that fails this check may be correct, and if it is not, the scenarios say why. */
    private static boolean canBeCopied(Subject<?> subject) {
        return new Probe()
                .watch(probe -> {
                    if (!subject.canBeCopied()) {
                        throw new AssertionError("the data is not in the directory");
                    }
                })
                .isEmpty();
    }

    private static Finding explain(long seed, Subject<?> subject, Shrinker<?> shrinker) {
        shrinker.shrink();
        Finding finding = shrinker.finding();
        String steps = shrinker.scenario().steps().stream()
                .map(step -> "  " + step + "\n")
                .collect(Collectors.joining());
        return new Finding(
                shrinker.needsSlices() ? subject.sliceRule() : finding.rule(),
                finding.message() + "\nThe steps, after shrinking:\n" + steps
                        + "To repeat the search: -Dkvorum.search.seed=" + seed + " -Dkvorum.search.seeds=1",
                finding.stackTrace(),
                finding.hung());
    }
}
