package io.kvorum.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kvorum.server.plugin.Port;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Collects the plug-ins that members log at each start: those in this JVM, and the processes that the harness starts. */
public final class ReportedPlugins implements AutoCloseable {
    private static volatile Optional<ReportedPlugins> active = Optional.empty();

    private final Logger startup = (Logger) LoggerFactory.getLogger("io.kvorum.server.wiring.Startup");
    private final ListAppender<ILoggingEvent> embedded = new ListAppender<>();
    private final Path processes = Files.createTempFile("members-", ".log");

    private ReportedPlugins() throws IOException {
        embedded.start();
        startup.addAppender(embedded);
        startup.setLevel(Level.INFO);
    }

    /** Collects until {@link #close}. */
    public static ReportedPlugins collect() throws IOException {
        ReportedPlugins reported = new ReportedPlugins();
        active = Optional.of(reported);
        return reported;
    }

    /** Returns the environment variables that make a process append a copy of its log to the collection. */
    static Map<String, String> variables() {
        return active.map(reported -> Map.of("KVORUM_LOG_OUTPUTS", "stderr," + reported.processes))
                .orElse(Map.of());
    }

    /** Fails unless the members together reported exactly these comma-separated names for these extension points. */
    public void assertExactly(Map<Port, String> expected) throws IOException {
        StringBuilder logs = new StringBuilder(Files.readString(processes, StandardCharsets.ISO_8859_1));
        embedded.list.forEach(event -> logs.append(event.getFormattedMessage()).append('\n'));
        expected.forEach((port, names) -> assertThat(Pattern.compile("using plug-in +" + port.prefix() + "=(\\S+)")
                        .matcher(logs)
                        .results()
                        .map(line -> line.group(1))
                        .distinct())
                .as("the %s that the members reported", port.words())
                .containsExactlyInAnyOrder(names.split(",")));
    }

    @Override
    public void close() throws IOException {
        active = Optional.empty();
        startup.detachAppender(embedded);
        startup.setLevel(null);
        Files.delete(processes);
    }
}
