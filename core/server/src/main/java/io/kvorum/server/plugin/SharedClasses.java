package io.kvorum.server.plugin;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;

/** The parent of a plug-in's class loader. It has the classes and resources of the JDK and of the shared packages, and no others. */
final class SharedClasses extends ClassLoader {
    static {
        registerAsParallelCapable();
    }

    private static final List<String> PACKAGES =
            List.of("io.kvorum.spi.", "io.kvorum.api.", "org.slf4j.", "com.google.protobuf.");

    private final ClassLoader server;
    private final Optional<Class<?>> service;

    /** @param service an interface of another plug-in, whose package is shared too */
    SharedClasses(ClassLoader server, Optional<Class<?>> service) {
        // Nothing is delegated to this parent. ServiceLoader walks up to it, and finds there the providers of JDK
        // modules such as
        // jdk.random and jdk.compiler.
        super("shared with plug-ins", getSystemClassLoader());
        this.server = server;
        this.service = service;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return sourceOf(name).loadClass(name);
    }

    @Override
    public URL getResource(String name) {
        return sourceOf(name.replace('/', '.')).getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return sourceOf(name.replace('/', '.')).getResources(name);
    }

    private ClassLoader sourceOf(String name) {
        if (service.isPresent() && name.startsWith(service.get().getPackageName() + ".")) {
            return Optional.ofNullable(service.get().getClassLoader()).orElse(getPlatformClassLoader());
        }
        return PACKAGES.stream().anyMatch(name::startsWith) ? server : getPlatformClassLoader();
    }
}
