package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import java.util.List;
import java.util.stream.Collectors;

/** Plug-ins that cannot be used. */
public final class PluginsException extends ComponentException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> sentences;

    private PluginsException(List<ComponentException> failures) {
        super(failures.stream().map(Throwable::getMessage).collect(Collectors.joining("; ")), failures.get(0));
        this.sentences = failures.stream().map(Throwable::getMessage).toList();
    }

    static void throwIfAny(List<ComponentException> failures) {
        if (!failures.isEmpty()) {
            throw new PluginsException(failures);
        }
    }

    /** One for each plug-in. */
    public List<String> sentences() {
        return sentences;
    }
}
