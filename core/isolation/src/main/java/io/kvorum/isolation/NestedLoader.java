package io.kvorum.isolation;

import io.kvorum.isolation.PackedFiles.Packed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Loads classes from folders within a jar, one for each library. It sees only the JDK and the packages that it is told to share, so
 * the application's libraries cannot conflict with the server's. Nothing is unpacked.
 */
public final class NestedLoader extends ClassLoader {
    private static final String ROOT = "META-INF/kvorum/server/";

    static {
        registerAsParallelCapable();
    }

    private final URL jar;
    private final PackedFiles files;
    private final ClassLoader application;
    private final List<String> shared;
    private final Map<String, ProtectionDomain> domains = new ConcurrentHashMap<>(); // by library

    NestedLoader(JarURLConnection jar, ClassLoader application, List<String> shared) throws IOException {
        super("kvorum-server", ClassLoader.getPlatformClassLoader());
        this.jar = jar.getJarFileURL();
        this.files = new PackedFiles(jar, ROOT);
        this.application = application;
        this.shared = List.copyOf(shared);
    }

    /**
     * Opens the libraries in the jar that contains {@code anchor}. That jar may itself be inside another one.
     *
     * @param shared prefixes of the class names that are loaded by {@code anchor}'s class loader instead
     * @throws IllegalStateException if the class is not in a readable jar
     */
    public static NestedLoader beside(Class<?> anchor, List<String> shared) {
        URL file = anchor.getResource("/" + fileOf(anchor.getName()));
        try {
            if (file != null && file.openConnection() instanceof JarURLConnection jar) {
                return new NestedLoader(jar, anchor.getClassLoader(), shared);
            }
        } catch (IOException failure) {
            throw new IllegalStateException("cannot read the server from the jar of " + file, failure);
        }
        throw new IllegalStateException("cannot find the server, because " + file
                + " is not in the packaged jar; depend on that jar, and do not unpack it");
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        for (String prefix : shared) {
            if (name.startsWith(prefix)) {
                return application.loadClass(name);
            }
        }
        if (files.find(fileOf(name)).isEmpty()) {
            return jdkClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    /** The platform class loader also finds the classes on the application's module path, so its result is checked. */
    private Class<?> jdkClass(String name) throws ClassNotFoundException {
        if (name.startsWith("jdk.jfr.")) {
            // Netty would register a listener with the flight recorder, which keeps this loader forever.
            throw new ClassNotFoundException(name);
        }
        Class<?> type = super.loadClass(name, false);
        String module = type.getModule().getName();
        if (module != null && !module.startsWith("java.") && !module.startsWith("jdk.")) {
            throw new ClassNotFoundException(name);
        }
        return type;
    }

    /** Returns a class of the server if it is in use, without loading it. */
    public Optional<Class<?>> loaded(String name) {
        return Optional.ofNullable(findLoadedClass(name));
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        List<Packed> found = files.find(fileOf(name));
        if (found.isEmpty()) {
            throw new ClassNotFoundException(name);
        }
        Packed file = found.get(0);
        byte[] code = read(file);
        int end = name.lastIndexOf('.');
        if (end > 0 && getDefinedPackage(name.substring(0, end)) == null) {
            define(name.substring(0, end), file.library());
        }
        return defineClass(name, code, 0, code.length, domains.computeIfAbsent(file.library(), this::domain));
    }

    /** Only reports the code source of a class; it has no permissions or certificates. */
    private ProtectionDomain domain(String library) {
        return new ProtectionDomain(
                new CodeSource(url(library, "", new byte[0]), (Certificate[]) null), null, this, null);
    }

    private void define(String name, String library) {
        try {
            definePackage(name, null, null, null, null, version(library), null, null);
        } catch (IllegalArgumentException defined) {
            // Another thread was faster.
        }
    }

    /** The version in the manifest of a Kvorum library. The server reads its release from its package's implementation version. */
    private @Nullable String version(String library) {
        return files.find(JarFile.MANIFEST_NAME).stream()
                .filter(manifest -> manifest.library().equals(library) && library.startsWith("kvorum-"))
                .findFirst()
                .map(file -> {
                    try {
                        return new Manifest(new ByteArrayInputStream(read(file)))
                                .getMainAttributes()
                                .getValue(Attributes.Name.IMPLEMENTATION_VERSION);
                    } catch (IOException damaged) {
                        throw new UncheckedIOException(damaged);
                    }
                })
                .orElse(null);
    }

    private byte[] read(Packed file) {
        try {
            return file.content().read();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + file.path() + " in " + jar, failure);
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return files.find(name).stream().findFirst().map(this::url).orElse(null);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(files.find(name).stream().map(this::url).toList());
    }

    private URL url(Packed file) {
        return url(file.library(), file.path(), read(file));
    }

    private URL url(String library, String path, byte[] content) {
        try {
            return new URL("jar", "", -1, jar + "!/" + ROOT + library + "/" + path, new Content(content));
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Serves a URL from a byte array. */
    private static final class Content extends URLStreamHandler {
        private final byte[] content;

        Content(byte[] content) {
            this.content = content;
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() {
                    return new ByteArrayInputStream(content);
                }
            };
        }
    }
}
