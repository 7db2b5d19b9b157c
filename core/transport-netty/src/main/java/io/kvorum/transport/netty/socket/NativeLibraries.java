package io.kvorum.transport.netty.socket;

import io.netty.channel.epoll.Epoll;
import io.netty.handler.ssl.OpenSsl;
import io.netty.util.internal.PlatformDependent;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads Netty's native libraries, and logs once per process if one that is installed for this platform cannot be loaded. */
public final class NativeLibraries {
    private static final Logger LOG = LoggerFactory.getLogger(NativeLibraries.class);
    private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

    /** How glibc and musl report a library that may not be executed. */
    private static final Pattern NOEXEC = Pattern.compile("failed to map segment|Operation not permitted");

    private NativeLibraries() {}

    public static boolean hasEpoll() {
        return isLoaded(Epoll.unavailabilityCause(), "epoll", "netty_transport_native_epoll");
    }

    public static boolean hasOpenSsl() {
        return isLoaded(OpenSsl.unavailabilityCause(), "TLS", "netty_tcnative_linux");
    }

    private static boolean isLoaded(@Nullable Throwable failure, String purpose, String library) {
        // Netty reports a library that a system property has disabled as unsupported.
        if (failure != null
                && !(failure instanceof UnsupportedOperationException)
                && isInstalled(library)
                && REPORTED.add(library)) {
            LOG.warn(
                    "cannot load the native library for {}, so the JDK's slower implementation is used: {}",
                    purpose,
                    reason(failure, library));
            LOG.debug("details", failure);
        }
        return failure == null;
    }

    /** Netty tries several names and places, and nests all failures. The relevant one concerns the file that it extracts. */
    private static String reason(Throwable failure, String library) {
        Throwable cause = nested(failure)
                .filter(each -> !(each instanceof FileNotFoundException))
                .filter(each -> each instanceof IOException || each.toString().contains("lib" + library))
                .findFirst()
                .orElse(failure);
        return cause instanceof IOException || NOEXEC.matcher(cause.toString()).find()
                ? cause + "; the temporary directory " + System.getProperty("java.io.tmpdir")
                        + " must be writable and not mounted noexec, or set -Djava.io.tmpdir to another one"
                : cause.toString();
    }

    private static Stream<Throwable> nested(Throwable failure) {
        Stream<Throwable> inner =
                Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()));
        return Stream.concat(Stream.of(failure), inner.flatMap(NativeLibraries::nested));
    }

    private static boolean isInstalled(String library) {
        String file = "/META-INF/native/lib" + library + "_" + PlatformDependent.normalizedArch() + ".so";
        return PlatformDependent.normalizedOs().equals("linux") && NativeLibraries.class.getResource(file) != null;
    }
}
