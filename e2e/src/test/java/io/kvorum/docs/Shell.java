package io.kvorum.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Types what pages show into a new bash each time, always in the same directory. What the machine lacks skips the test. */
final class Shell {
    private static final String MARK = "-- end of output --";
    private static final Pattern VARYING = Pattern.compile(
            "\\b[0-9a-f]{16}\\b|\"ID\":\"-?\\d+\"|remaining\\(\\d+s\\)|\"expiration\":\"[^\"]+\"|(?m)^\\{\"level\":\"warn\".*\n");
    private static final Pattern LIMITED = Pattern.compile("timeout 2 (.*)\n");

    /** Programs of others; one of ours that is missing is a fault. */
    private static final Pattern MISSING =
            Pattern.compile("(etcdctl|etcdutl|curl|openssl|promtool|jcmd|timeout|grep|taskset): command not found");

    private static final Pattern OTHER_RELEASE = Pattern.compile("unknown command \"[^\"]+\" for \"etcdctl\"");

    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();
    private int timeoutSeconds = 90;

    Shell(Path directory) {
        this.directory = directory;
    }

    Shell variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    Shell timeoutSeconds(int seconds) {
        timeoutSeconds = seconds;
        return this;
    }

    /** Each must print what the page shows, but for ids and times. */
    void type(List<Typed> commands) {
        StringBuilder script = new StringBuilder();
        for (Typed command : commands) {
            script.append(withTimeToAnswer(command)).append("printf '\\n%s\\n' '" + MARK + "'\n");
        }
        String[] outputs = run(script.toString()).split(MARK + "\n");
        for (int i = 0; i < commands.size(); i++) {
            assertThat(comparable(outputs[i]))
                    .as(commands.get(i).text())
                    .isEqualTo(comparable(commands.get(i).output()));
        }
    }

    /** Every command of the script must succeed. */
    void succeed(String script) {
        // What it has left in the background ends with it.
        run("trap 'status=$?; set +e; kill $(jobs -p) 2>/dev/null; wait; exit $status' EXIT\nset -eo pipefail\n"
                + script + "\n");
    }

    private String run(String script) {
        try {
            Path output = directory.resolve("output.txt");
            ProcessBuilder shell = new ProcessBuilder("timeout", Integer.toString(timeoutSeconds), "bash", "-c", script)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            shell.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
            shell.environment().putAll(variables);
            int status = shell.start().waitFor();
            String printed = Files.readString(output, StandardCharsets.UTF_8);
            Matcher missing = MISSING.matcher(printed);
            assumeFalse(missing.find(), () -> "program " + missing.group(1) + " is not installed");
            assumeFalse(OTHER_RELEASE.matcher(printed).find(), "the etcdctl that is installed has no such command");
            assertThat(status).as(script + "\nprinted:\n" + printed).isZero();
            return printed;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** What the page ends after two seconds may begin later than that here: it ends when all its lines have come. */
    private static String withTimeToAnswer(Typed command) {
        Matcher limited = LIMITED.matcher(command.text());
        return limited.matches()
                ? ("coproc limited { exec timeout 90 %s; }; head -n %d <&${limited[0]};"
                                + " kill $limited_PID; wait $limited_PID 2>/dev/null\n")
                        .formatted(
                                limited.group(1),
                                command.output().strip().lines().count())
                : command.text();
    }

    private static String comparable(String output) {
        return VARYING.matcher(output.strip() + "\n").replaceAll("<varies>").strip();
    }
}
