package io.kvorum.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Explains why the server in this module's jar does not find the plug-ins of the project under test. */
final class HiddenPlugins {
    private static final String REGISTRATION = "META-INF/services/io.kvorum.spi.KvorumPlugin";
    private static final String REFUSED_SETTINGS = "io.kvorum.server.config.source.ConfigurationException";

    private HiddenPlugins() {}

    /** Adds advice to a configuration error if the class path has plug-ins that the server lacks. Returns other failures as they are. */
    static Throwable explain(Throwable failure) {
        if (!failure.getClass().getName().equals(REFUSED_SETTINGS)) {
            return failure;
        }
        List<String> visible = registeredIn(failure.getClass().getClassLoader());
        List<String> hidden = registeredIn(HiddenPlugins.class.getClassLoader()).stream()
                .filter(plugin -> !visible.contains(plugin))
                .toList();
        return hidden.isEmpty()
                ? failure
                : new IllegalStateException(
                        "the server refused its settings; see the cause. If they refer to "
                                + String.join(" or ", hidden)
                                + ", add the test dependency io.kvorum:kvorum-testing: the server inside kvorum-junit"
                                + " does not see the plug-ins on the class path",
                        failure);
    }

    /** Reads only the names, because the SPI need not be on the test's class path. */
    private static List<String> registeredIn(ClassLoader loader) {
        return loader.resources(REGISTRATION)
                .flatMap(file -> read(file).lines())
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static String read(URL file) {
        try (InputStream content = file.openStream()) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + file, failure);
        }
    }
}
