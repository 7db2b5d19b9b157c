package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import io.kvorum.tck.Violation;
import io.kvorum.tck.search.Scenario.Mode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Looks for leaks, runs the subject's fixed scenarios and a random one for each seed, and shrinks the first one that fails. The steps
 * do not depend on the machine. The search runs once for a test class. Each rule has a test that fails if the finding is blamed on
 * that rule, so test reports name the right one; one more test is for {@link Violation#NO_RULE}.
 *
 * <p>The system property {@code kvorum.search.seed} sets the first seed, and {@code kvorum.search.seeds} their number.
 * Experimental until plug-in authors need to call it.
 */
@Experimental
public final class Search implements BeforeEachCallback {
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
            AssertionError failure = new Violation(finding.get().message(), rule);
            AssertionError origin =
                    new AssertionError(finding.get().stackTrace().replaceFirst("^java.lang.AssertionError: ", ""));
            origin.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(origin);
            throw failure;
        }
    }

    /** The body of a subject's {@code main} method: runs the scenarios that the search sends, and then exits. */
    public static void serve(Subject<?> subject) throws IOException {
        WriterProgram.serve(subject);
    }

    /** Leaks come first, because an exhausted resource could make any operation fail. */
    private static Optional<Finding> run(Subject<?> subject) {
        Effort effort = new Effort();
        Leaks leaks = new Leaks(effort);
        Optional<Finding> leak = leaks.run(subject::checkLeaks);
        return leak.isPresent() && leaks.isConclusive()
                ? leak
                : runScenarios(subject, effort).or(() -> leak);
    }

    private static <S extends Step<S>> Optional<Finding> runScenarios(Subject<S> subject, Effort effort) {
        boolean canKill = WriterProcess.isSupported() && canBeCopied(subject);
        List<Scenario<S>> fixed = new ArrayList<>();
        subject.races(effort)
                .forEach(steps -> fixed.add(new Scenario<>(steps, true, canKill ? Mode.FORKED : Mode.LOCAL)));
        List<S> killed = subject.killedSteps(effort);
        if (canKill && !killed.isEmpty()) {
            fixed.add(new Scenario<>(killed, true, Mode.KILLED));
        }
        if (canKill) {
            subject.largeWrites(effort).forEach(steps -> fixed.add(new Scenario<>(steps, true, Mode.KILLED)));
        }
        try (Trials<S> trials = new Trials<>(subject)) {
            Optional<Finding> finding = Optional.empty();
            Progress progress = new Progress();
            for (int i = 0; i < fixed.size() && finding.isEmpty(); i++) {
                progress.starting("scenario", i, fixed.size());
                finding = run(subject, trials, fixed.get(i), effort.firstSeed, effort.seeds);
            }
            for (long seed = effort.firstSeed; seed < effort.firstSeed + effort.seeds && finding.isEmpty(); seed++) {
                progress.starting("seed", seed - effort.firstSeed, effort.seeds);
                boolean kills = canKill && seed % 3 == 0;
                List<S> steps = subject.steps(new Sizes(seed, kills));
                finding = run(subject, trials, new Scenario<>(steps, true, kills ? Mode.KILLED : Mode.LOCAL), seed, 1);
            }
            if (finding.isEmpty()) {
                System.out.println("The search passed " + fixed.size() + " scenarios and " + effort.seeds
                        + " seeds, with " + trials.reached());
            }
            return finding;
        }
    }

    private static <S extends Step<S>> Optional<Finding> run(
            Subject<S> subject, Trials<S> trials, Scenario<S> scenario, long seed, int seeds) {
        return trials.run(scenario).map(found -> {
            System.out.println("Shrinking: " + found.message());
            String options = "-Dkvorum.search.seed=" + seed + " -Dkvorum.search.seeds=" + seeds;
            return explain(options, subject, new Shrinker<>(trials::run, scenario, found));
        });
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

    private static Finding explain(String options, Subject<?> subject, Shrinker<?> shrinker) {
        shrinker.shrink();
        Finding finding = shrinker.finding();
        String steps = shrinker.scenario().steps().stream()
                .map(step -> "  " + step + "\n")
                .collect(Collectors.joining());
        return new Finding(
                shrinker.needsSlices() ? subject.sliceRule() : finding.rule(),
                finding.message() + "\nThe steps, after shrinking:\n" + steps + "To repeat the search: " + options
                        + "\nA seed does not repeat the timing of threads and kills, so one passing run does not prove a fix.",
                finding.stackTrace(),
                finding.hung());
    }
}
