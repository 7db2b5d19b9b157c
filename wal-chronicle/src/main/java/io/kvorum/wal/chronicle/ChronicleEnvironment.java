package io.kvorum.wal.chronicle;

import java.lang.reflect.Field;
import java.util.Optional;

/** What must hold in the JVM before the first Chronicle class is loaded. */
final class ChronicleEnvironment {
    /** The module of Chronicle that uses the JDK's internals, if Chronicle is on the module path. */
    private static final String CORE_MODULE = "chronicle.core";

    private ChronicleEnvironment() {}

    /**
     * A sentence with the flags' names if this JVM hides what Chronicle needs: without them it would fail late, or fall
     * back to reading only.
     */
    static Optional<String> missingFlags() {
        Module user = Optional.ofNullable(ChronicleEnvironment.class.getModule().getLayer())
                .flatMap(layer -> layer.findModule(CORE_MODULE))
                .orElse(ChronicleEnvironment.class.getClassLoader().getUnnamedModule());
        String target = user.isNamed() ? user.getName() : "ALL-UNNAMED";
        Module base = Object.class.getModule();
        return base.isOpen("java.lang.reflect", user) && base.isOpen("sun.nio.ch", user)
                ? Optional.empty()
                : Optional.of("log chronicle needs the JVM flags"
                        + " --add-opens=java.base/java.lang.reflect=" + target
                        + " --add-opens=java.base/sun.nio.ch=" + target
                        + " --add-exports=java.base/jdk.internal.ref=" + target
                        + "; add them to the command line or to the manifest");
    }

    /** An error message if Chronicle's jars are absent, as in a custom build that uses only the {@code file} log. */
    static Optional<String> missingLibraries() {
        return ChronicleEnvironment.class
                                .getClassLoader()
                                .getResource("net/openhft/chronicle/queue/ChronicleQueue.class")
                        != null
                ? Optional.empty()
                : Optional.of("log chronicle needs the net.openhft libraries, which this build excludes; add them");
    }

    /** An error message if the JVM denies memory access through {@code sun.misc.Unsafe}, which is possible from Java 23 on. */
    static Optional<String> deniedUnsafe() {
        try {
            if (Runtime.version().feature() >= 23) {
                Class<?> unsafe = Class.forName("sun.misc.Unsafe");
                Field instance = unsafe.getDeclaredField("theUnsafe");
                instance.setAccessible(true);
                unsafe.getMethod("arrayBaseOffset", Class.class).invoke(instance.get(null), byte[].class);
            }
            return Optional.empty();
        } catch (ReflectiveOperationException denied) {
            return Optional.of("log chronicle needs sun.misc.Unsafe, which this JVM denies;"
                    + " add the JVM flag --sun-misc-unsafe-memory-access=allow");
        }
    }

    /** Switches off what Chronicle does unasked: analytics, a banner, a thread that watches disks. */
    static void prepare() {
        System.setProperty("chronicle.analytics.disable", "true");
        System.setProperty("chronicle.announcer.disable", "true");
        System.setProperty("chronicle.disk.monitor.disable", "true");
    }
}
