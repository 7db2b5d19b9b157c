package runner;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Lists or runs tests for {@code .ci/suites}, and writes tab-separated lines to FILE.
 *
 * <pre>
 * list FILE CLASS_FOLDER TAGS...        each top-level class, with each tag expression that one of its tests matches
 * run FILE CLASS TAGS [NAME=VALUE...]   the result, seconds, class, name and reason of each test that matches TAGS
 * </pre>
 */
final class TestLauncher implements TestExecutionListener {
    private final PrintWriter results;
    private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();

    private TestLauncher(PrintWriter results) {
        this.results = results;
    }

    public static void main(String[] arguments) throws IOException {
        List<String> rest = List.of(arguments).subList(3, arguments.length);
        try (PrintWriter results = new PrintWriter(Files.newBufferedWriter(Path.of(arguments[1])), true)) {
            if (arguments[0].equals("list")) {
                list(Path.of(arguments[2]), rest).forEach(results::println);
            } else {
                new TestLauncher(results).run(arguments[2], rest.get(0), rest.subList(1, rest.size()));
            }
        }
        // A test may have left a thread running.
        System.exit(0);
    }

    private static Set<String> list(Path folder, List<String> expressions) {
        Set<String> found = new TreeSet<>();
        PostDiscoveryFilter collector = test -> {
            if (test.isTest() || test.mayRegisterTests()) {
                expressions.stream()
                        .filter(tags -> TagFilter.includeTags(tags).apply(test).included())
                        .forEach(tags -> found.add(outermostClass(test) + "\t" + tags));
            }
            return FilterResult.included(null);
        };
        LauncherFactory.create()
                .discover(request()
                        .selectors(selectClasspathRoots(Set.of(folder)))
                        .filters(collector)
                        .build());
        return found;
    }

    private static String outermostClass(TestDescriptor test) {
        TestDescriptor parent = test.getParent().orElseThrow();
        return parent.isRoot() ? ((ClassSource) test.getSource().orElseThrow()).getClassName() : outermostClass(parent);
    }

    private void run(String testClass, String tags, List<String> parameters) {
        LauncherDiscoveryRequestBuilder request =
                request().selectors(selectClass(testClass)).filters(TagFilter.includeTags(tags));
        for (String parameter : parameters) {
            String[] pair = parameter.split("=", 2);
            request.configurationParameter(pair[0], pair[1]);
        }
        LauncherFactory.create().execute(request.build(), this);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startNanos.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        report("skipped", test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String reason = result.getThrowable().map(Throwable::getMessage).orElse("");
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            System.err.println("FAILED: " + test.getUniqueId());
            result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.err));
            report("failed", test, reason);
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            report("skipped", test, reason);
        } else if (test.isTest()) {
            report("passed", test, reason);
        }
    }

    private void report(String result, TestIdentifier test, String reason) {
        long now = System.nanoTime();
        String seconds = String.valueOf((now - startNanos.getOrDefault(test, now)) / 1e9);
        Object source = test.getSource().orElse(null);
        String className = source instanceof MethodSource method
                ? method.getClassName()
                : source instanceof ClassSource type ? type.getClassName() : "";
        results.println(String.join(
                "\t", result, seconds, className, firstLine(test.getLegacyReportingName()), firstLine(reason)));
    }

    private static String firstLine(String text) {
        return text.strip().lines().findFirst().orElse("").replace('\t', ' ');
    }
}
