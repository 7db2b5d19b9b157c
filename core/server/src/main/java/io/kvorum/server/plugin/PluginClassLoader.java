package io.kvorum.server.plugin;

import java.net.URLClassLoader;
import java.util.Optional;

/**
 * The class loader of one plug-in. Of the server it sees only the {@link SharedClasses}, so the libraries of the two cannot clash. A class
 * in a shared package that the server lacks, such as one of {@code protobuf-kotlin}, comes from the plug-in's jars.
 */
final class PluginClassLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final PluginFiles files;

    /** @param service an interface of another plug-in, whose package is visible too */
    PluginClassLoader(PluginFiles files, ClassLoader server, Optional<Class<?>> service) {
        super("plugin " + files.path().getFileName(), files.urls(), new SharedClasses(server, service));
        this.files = files;
    }

    PluginFiles files() {
        return files;
    }

    boolean declares(String service) {
        return findResource("META-INF/services/" + service) != null;
    }
}
