package runner;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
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
 * list FILE MODULES                        each module and top-level class, with each tag expression that one of its tests matches
 * run FILE CLASS,... TAGS [NAME=VALUE...]  the result, seconds, class, name and reason of each test that matches TAGS. After each
 *                                          class comes a line with "finished", its seconds, its name and its CPU seconds
 * </pre>
 *
 * Each line of MODULES has a module, its class path with the test classes first, and tag expressions.
 */
final class TestLauncher implements TestExecutionListener {
    /** The unit of the times in {@code /proc}, on every architecture that Java runs on. */
    private static final double TICKS_PER_SECOND = 100;

    private final PrintWriter results;
    private final Map<TestIdentifier, Long> startNanos = new ConcurrentHashMap<>();

    private TestLauncher(PrintWriter results) {
        this.results = results;
    }

    public static void main(String[] arguments) throws IOException {
        try (PrintWriter results = new PrintWriter(Files.newBufferedWriter(Path.of(arguments[1])), true)) {
            TestLauncher launcher = new TestLauncher(results);
            if (arguments[0].equals("list")) {
                for (String line : Files.readAllLines(Path.of(arguments[2]))) {
                    List<String> fields = List.of(line.split("\t"));
                    launcher.list(fields.get(0), fields.get(1).split(":"), fields.subList(2, fields.size()));
                }
            } else {
                launcher.runAll(arguments[2].split(","), arguments[3], List.of(arguments).subList(4, arguments.length));
            }
        }
        // A test may have left a thread running.
        System.exit(0);
    }

    /** All modules share this JVM's JUnit, which takes longer to load than most modules' tests. */
    private void list(String module, String[] classPath, List<String> expressions) throws IOException {
        Set<String> found = new TreeSet<>();
        PostDiscoveryFilter collector = test -> {
            if (test.isTest() || test.mayRegisterTests()) {
                expressions.stream()
                        .filter(tags -> TagFilter.includeTags(tags).apply(test).included())
                        .forEach(tags -> found.add(String.join("\t", module, outermostClass(test), tags)));
            }
            return FilterResult.included(null);
        };
        URL[] urls = new URL[classPath.length];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = Path.of(classPath[i]).toUri().toURL();
        }
        try (URLClassLoader loader = new URLClassLoader(urls)) {
            Thread.currentThread().setContextClassLoader(loader);
            LauncherFactory.create()
                    .discover(request()
                            .selectors(selectClasspathRoots(Set.of(Path.of(classPath[0]))))
                            .filters(collector)
                            .build());
        }
        found.forEach(results::println);
    }

    private static String outermostClass(TestDescriptor test) {
        TestDescriptor parent = test.getParent().orElseThrow();
        return parent.isRoot() ? ((ClassSource) test.getSource().orElseThrow()).getClassName() : outermostClass(parent);
    }

    private void runAll(String[] testClasses, String tags, List<String> parameters) throws IOException {
        long ticksBefore = 0;
        for (String testClass : testClasses) {
            System.err.println("\n==== " + testClass);
            long start = System.nanoTime();
            run(testClass, tags, parameters);
            long ticks = cpuTicks();
            double seconds = (System.nanoTime() - start) / 1e9;
            results.println(
                    "finished\t" + seconds + "\t" + testClass + "\t" + (ticks - ticksBefore) / TICKS_PER_SECOND + "\t");
            ticksBefore = ticks;
        }
    }

    /** The user and system time of this process, and of the child processes that have exited; see proc_pid_stat(5). */
    private static long cpuTicks() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
                .skip(11)
                .limit(4)
                .mapToLong(Long::parseLong)
                .sum();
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
