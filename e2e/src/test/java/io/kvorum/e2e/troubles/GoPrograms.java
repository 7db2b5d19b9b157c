package io.kvorum.e2e.troubles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The programs {@code application} and {@code switch} of {@code src/test/go}, built into a directory. */
record GoPrograms(Path directory) {
    private static final Pattern RESULT = Pattern.compile("(?m)^result (\\d+) (\\d+) (\\d+)$");

    static GoPrograms build(Path directory) {
        List<String> command = List.of(
                Programs.require("go").toString(),
                "build",
                "-buildvcs=false",
                "-o",
                directory.toString(),
                "./application",
                "./switch");
        try (ChildProcess go = ChildProcess.start(
                command, Path.of("src", "test", "go").toAbsolutePath(), directory.resolve("build.log"), Map.of())) {
            assertThat(go.endsWithin(Duration.ofMinutes(10))).isTrue();
            assertThat(go.exitStatus()).as(go::log).isZero();
        }
        return new GoPrograms(directory);
    }

    ChildProcess startApplications(int count, List<String> endpoints) {
        List<String> arguments = new ArrayList<>(endpoints);
        arguments.add(0, Integer.toString(count));
        return start("application", arguments);
    }

    /** The applications exit only after each has completed further requests. */
    static Harm finish(ChildProcess applications) {
        assertThat(applications.stop()).as(applications::log).isZero();
        MatchResult result =
                RESULT.matcher(applications.log()).results().findFirst().orElseThrow();
        return new Harm(
                Long.parseLong(result.group(1)), Long.parseLong(result.group(2)), Long.parseLong(result.group(3)));
    }

    /** Forwards connections from one URL to another until {@link #switchOff}. */
    ChildProcess startSwitch(String url, String targetUrl) {
        return start("switch", List.of(url.replace("http://", ""), targetUrl.replace("http://", "")));
    }

    static void switchOff(ChildProcess forwarder) {
        forwarder.signal("USR1");
        Await.until(forwarder::log, () -> forwarder.log().contains("off\n"));
    }

    private ChildProcess start(String program, List<String> arguments) {
        List<String> command = new ArrayList<>(arguments);
        command.add(0, directory.resolve(program).toString());
        ChildProcess process = ChildProcess.start(command, directory, directory.resolve(program + ".log"), Map.of());
        Await.until(process::log, () -> process.log().contains("ready\n"));
        return process;
    }
}
