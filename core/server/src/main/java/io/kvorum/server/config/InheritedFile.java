package io.kvorum.server.config;

import io.kvorum.server.config.source.Findings;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A configuration file that a tool knows only from a variable. It may be etcd's or a script's, or exist only in the member's container,
 * so its problems stop the tool only if it may select a decorator.
 *
 * @param creates whether the tool creates a directory. An existing one names its decorators itself
 */
record InheritedFile(String name, boolean creates, Findings own) {
    void report(PluginRegistry registry, Findings findings) {
        if (!own.problems().isEmpty() && maySelectDecorator(registry)) {
            own.problems().forEach(problem -> findings.refuse(problem.message()));
        }
    }

    /** Searches the text, because the mistake may be in the very line that names a key. */
    private boolean maySelectDecorator(PluginRegistry registry) {
        String text;
        try {
            text = new String(Files.readAllBytes(Path.of(name)), StandardCharsets.UTF_8)
                    .replaceAll("(?m)^[ \\t]*#.*", "")
                    .toLowerCase(Locale.ROOT);
        } catch (NoSuchFileException | InvalidPathException absent) {
            return false;
        } catch (IOException unreadable) {
            return creates;
        }
        return text.contains("decorator")
                || registry.parts().stream()
                        .filter(OfflineSettings::changesBytes)
                        .flatMap(InheritedFile::names)
                        .anyMatch(text::contains);
    }

    private static Stream<String> names(Part part) {
        return Stream.concat(Stream.of(part.name()), part.configKeys().stream().map(part::settingName));
    }
}
