package io.kvorum.server.preparation;

import io.kvorum.tls.KeyPairFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * Generates the training member's certificate without leaving the generator in the startup cache. Java 25 links every cached class at each
 * start. Linking the generator loads Bouncy Castle, whose signed jars cannot be cached, and verifying them is a fifth of a start's CPU time.
 */
public final class TrainingCertificate {
    private static final String GENERATOR = "io.kvorum.tls.SelfSignedCertificate";

    private TrainingCertificate() {}

    /** Writes a certificate for the loopback address, and its key. */
    public static KeyPairFiles in(Path directory) throws IOException {
        try {
            return (KeyPairFiles) new UncachedLoader()
                    .loadClass(GENERATOR)
                    .getMethod("verifiableIn", Path.class, String.class, List.class, long.class)
                    .invoke(null, directory, "cert-file", List.of("127.0.0.1"), 1L);
        } catch (ReflectiveOperationException failure) {
            throw new IOException("cannot generate a certificate in " + directory + ": " + failure.getCause(), failure);
        }
    }

    /** Defines its own copy of the generator and of its nested classes. The JVM does not cache a class that has no code source. */
    private static final class UncachedLoader extends ClassLoader {
        UncachedLoader() {
            super(TrainingCertificate.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(GENERATOR) || findLoadedClass(name) != null) {
                return super.loadClass(name, resolve);
            }
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = file.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }
}
