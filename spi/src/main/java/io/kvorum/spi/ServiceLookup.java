package io.kvorum.spi;

import java.util.List;
import java.util.ServiceLoader;

/** Finds the implementations of an interface that one plug-in defines for other plug-ins. Any thread. */
public interface ServiceLookup {
    /** A lookup without a plug-in directory: it searches only the class loader of the interface. */
    static ServiceLookup ofClassPath() {
        return new ServiceLookup() {
            @Override
            public <T> List<T> find(Class<T> service) {
                return ServiceLoader.load(service, service.getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
            }
        };
    }

    /**
     * Creates the implementations that are declared in {@code META-INF/services}, first on the class path and then in the plug-in
     * directory. Those in the directory see the interface's package in addition to what every plug-in sees. Each call blocks for the disk
     * and loads their classes again, so call it once at startup.
     *
     * @throws ComponentException if the plug-in directory or an implementation in it cannot be loaded
     */
    <T> List<T> find(Class<T> service);
}
