package io.kvorum.server.plugin;

import java.security.CodeSource;

/** Where classes come from. */
final class JarOf {
    private JarOf() {}

    /** A text that is equal for all classes of a jar; empty if the JVM does not know. */
    static String place(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? ""
                : source.getLocation().toString();
    }

    /** The jar's name; empty if the class comes from a folder. */
    static String name(Class<?> type) {
        String place = place(type).replaceFirst("!?/?$", "");
        return place.endsWith(".jar") ? place.substring(place.lastIndexOf('/') + 1) : "";
    }
}
