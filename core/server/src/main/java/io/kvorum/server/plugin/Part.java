package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;
import java.util.function.Supplier;

/**
 * One part that is there to be chosen.
 *
 * @param plugin name of the plug-in it came with
 */
public record Part(Port port, ComponentFactory<?, ?> factory, String plugin) {
    public String name() {
        return factory.name();
    }

    /**
     * Makes or starts the part: {@code work} runs with the plug-in's classes as the thread's context class loader.
     *
     * @throws ComponentException if classes are missing or do not fit together; names the plug-in and its jar
     */
    public <T> T call(Supplier<T> work) {
        return PluginCode.call(factory.getClass().getClassLoader(), this::description, work);
    }

    /** Like {@link #call}, and all later calls of the result have that context class loader too. */
    public <T> T create(Class<T> type, Supplier<T> work) {
        return ContextLoaders.bind(type, call(work), factory.getClass().getClassLoader());
    }

    /** The factory, whose methods run with the plug-in's context class loader. */
    public <F> F factory(Class<F> type) {
        return ContextLoaders.bind(type, type.cast(factory));
    }

    /** The settings of this part. */
    public List<ConfigKey<?>> configKeys() {
        return evaluate(factory::configKeys);
    }

    /** Does work with the part's settings. From the plug-in directory, it has the plug-in's context class loader, and a failure names the jar. */
    public <T> T evaluate(Supplier<T> work) {
        return PluginCode.load(factory.getClass(), description(), work);
    }

    /** Like {@link #evaluate}, for work without a result. */
    public void configure(Runnable work) {
        evaluate(() -> {
            work.run();
            return null;
        });
    }

    private String description() {
        return "the " + port.words() + " \"" + name() + "\" of plug-in " + origin();
    }

    /** Prepares an object of the server for this part, whose callbacks then have its context class loader. */
    public <T> T lend(Class<T> type, T object) {
        return ContextLoaders.lend(type, object, factory.getClass().getClassLoader());
    }

    /** Like {@link #call}, for work without a result. */
    public void run(Runnable work) {
        call(() -> {
            work.run();
            return null;
        });
    }

    /** The name under which users give a setting of this part. */
    public String settingName(ConfigKey<?> key) {
        return key.plainName() ? key.name() : port.prefix() + "-" + name() + "-" + key.name();
    }

    /** The plug-in as an operator knows it: its name, and the jar that it lies in, whose name mostly has a version. */
    public String origin() {
        Class<?> type = factory.getClass();
        String jar = JarOf.name(type);
        String version = type.getPackage().getImplementationVersion();
        boolean said = version == null || jar.contains(version);
        return plugin + (jar.isEmpty() ? "" : " (" + jar + (said ? "" : ", version " + version) + ")");
    }

    /** Whether a class came with this part's plug-in, and not with the server. */
    boolean brought(String className) {
        Class<?> own = factory.getClass();
        try {
            Class<?> found = Class.forName(className, false, own.getClassLoader());
            String place = JarOf.place(found);
            return found.getClassLoader() == own.getClassLoader()
                    && (own.getClassLoader() instanceof PluginClassLoader
                            || place.equals(JarOf.place(own)) && !place.equals(JarOf.place(Part.class)));
        } catch (ClassNotFoundException | LinkageError unknownThere) {
            return false;
        }
    }
}
