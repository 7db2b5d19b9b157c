package io.kvorum.tck;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Passes the test's system properties to a child process. Surefire sets them after the JVM has started, so they are not among its
 * arguments. They go through a file, because they may hold passwords, and may be too long for a command line.
 */
final class InheritedProperties {
    private static final String FILE = "kvorum.inherited.properties";

    private InheritedProperties() {}

    /** Saves the current properties, and returns the child's JVM flag. */
    static String flag() {
        Properties texts = new Properties();
        Properties all = (Properties) System.getProperties().clone();
        all.stringPropertyNames().forEach(name -> texts.setProperty(name, all.getProperty(name)));
        try {
            Path file = Files.createTempFile("kvorum", ".properties");
            file.toFile().deleteOnExit();
            try (OutputStream output = Files.newOutputStream(file)) {
                texts.store(output, null);
            }
            return "-D" + FILE + "=" + file.toAbsolutePath();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot save the system properties for a child process", failure);
        }
    }

    /** Sets the saved properties in the child, except those that its JVM has defined, such as its temporary directory. */
    static void load() {
        String file = System.getProperty(FILE);
        if (file != null) {
            try (InputStream input = Files.newInputStream(Path.of(file))) {
                Properties saved = new Properties();
                saved.load(input);
                saved.forEach(System.getProperties()::putIfAbsent);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot read the test's system properties", failure);
            }
        }
    }
}
