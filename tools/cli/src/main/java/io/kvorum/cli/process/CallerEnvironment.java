package io.kvorum.cli.process;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The environment as the caller passed it to the launcher, before the shell and the launcher changed it. */
public final class CallerEnvironment {
    /** Set by the launcher: {@code name=value} entries that end with a NUL byte, in Base64. */
    private static final String COPY = "_kv_environment";

    private CallerEnvironment() {}

    /** Returns the launcher's copy, or this process's own environment if there is no copy. */
    public static Map<String, String> read() {
        String copy = System.getenv(COPY);
        if (copy == null || copy.isEmpty()) {
            // The arguments may contain a password, which programs that a command starts must not inherit.
            return System.getenv(RawArguments.TYPED_ON_WINDOWS) == null ? System.getenv() : withoutArguments();
        }
        // Decoded as the JVM decodes its own environment, so that unchanged variables compare equal.
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
        Map<String, String> variables = new HashMap<>();
        for (String entry : new String(Base64.getMimeDecoder().decode(copy), charset).split("\0")) {
            int equals = entry.indexOf('=');
            if (equals > 0) {
                variables.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        return variables;
    }

    /** Names are not case-sensitive on Windows. */
    private static Map<String, String> withoutArguments() {
        Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        variables.putAll(System.getenv());
        variables.remove(RawArguments.TYPED_ON_WINDOWS);
        return variables;
    }
}
