package io.kvorum.wal.chronicle;

import java.util.Optional;

/** What must hold in the JVM before the first Chronicle class is loaded. */
final class ChronicleEnvironment {
    private static final String FLAGS = "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED"
            + " --add-opens=java.base/sun.nio.ch=ALL-UNNAMED"
            + " --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED";

    private ChronicleEnvironment() {}

    /**
     * A sentence with the flags' names if {@code user} may not see what Chronicle needs: without them it would fail late, or fall
     * back to reading only.
     */
    static Optional<String> missingFlags(Module user) {
        Module base = Object.class.getModule();
        return base.isOpen("java.lang.reflect", user) && base.isOpen("sun.nio.ch", user)
                ? Optional.empty()
                : Optional.of("log chronicle needs the JVM flags " + FLAGS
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

    /** Switches off what Chronicle does unasked: analytics, a banner, a thread that watches disks. */
    static void prepare() {
        System.setProperty("chronicle.analytics.disable", "true");
        System.setProperty("chronicle.announcer.disable", "true");
        System.setProperty("chronicle.disk.monitor.disable", "true");
    }
}
