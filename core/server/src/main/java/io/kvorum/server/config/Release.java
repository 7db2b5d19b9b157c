package io.kvorum.server.config;

import io.kvorum.state.schema.EngineRows;
import java.lang.module.ModuleDescriptor;
import java.util.Locale;
import java.util.Optional;

/** What this build is. */
public final class Release {
    /** The release of etcd whose contract this server keeps; what it tells clients. */
    public static final String ETCD_VERSION = "3.7.1";

    private Release() {}

    /** The four lines that {@code --version} prints (C6, S5): the last two tell Java and the platform. */
    public static String lines() {
        return "etcd Version: " + ETCD_VERSION + "\nGit SHA: " + own() + "\nGo Version: " + javaVersion()
                + "\nGo OS/Arch: " + platform() + "\n";
    }

    /** The Java that runs it, in the place where etcd names its Go. */
    public static String javaVersion() {
        return "java" + Runtime.version().feature() + " (" + System.getProperty("java.runtime.version") + ")";
    }

    /** Its name, and the number that grows when it keeps more kinds of data than releases before. */
    public static String own() {
        return "Kvorum " + version() + " (data version " + EngineRows.DATA_VERSION + ")"
                + BuildCommit.read().map(commit -> ", commit " + commit).orElse("");
    }

    /** Kvorum's own version, from the manifest of its jar. On the module path, the JVM reports only the module's version. */
    public static String version() {
        return Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
                .or(() -> Optional.ofNullable(Release.class.getModule().getDescriptor())
                        .flatMap(ModuleDescriptor::rawVersion))
                .orElse("development build");
    }

    private static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String processor = System.getProperty("os.arch");
        return system + "/"
                + (processor.equals("x86_64") ? "amd64" : processor.equals("aarch64") ? "arm64" : processor);
    }
}
