package io.kvorum.archive.s3;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Selects a proxy from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, which the JDK ignores. */
record ProxyVariables(Map<String, String> environment) {
    private static final Pattern PROXY_URL =
            Pattern.compile("(?i)(?:http://)?([\\w.-]+|\\[[0-9a-f:]+])(?::(\\d{1,5}))?/?");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

    /**
     * The proxy for a request; empty if the JDK's system properties decide. A loopback address is never proxied.
     *
     * @throws IOException if the variable is not a supported URL
     */
    Optional<Proxy> select(URI request) throws IOException {
        String name = request.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
        String value = variable(name);
        if (value.isEmpty() || isExempt(String.valueOf(request.getHost()).toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        // The message omits the value, which may contain a password.
        Matcher url = PROXY_URL.matcher(value);
        int port = url.matches() ? Integer.parseInt(Objects.requireNonNullElse(url.group(2), "80")) : -1;
        if (port < 1 || port > 65_535) {
            throw new IOException(name + " must have the form http://HOST:PORT, without credentials");
        }
        return Optional.of(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.group(1), port)));
    }

    private boolean isExempt(String host) {
        return LOOPBACK.matcher(host).matches()
                || Arrays.stream(variable("NO_PROXY").toLowerCase(Locale.ROOT).split(","))
                        .map(entry -> entry.strip().replaceFirst("^\\*?\\.", ""))
                        .anyMatch(entry -> entry.equals("*") || host.equals(entry) || host.endsWith("." + entry));
    }

    private String variable(String name) {
        String value = environment.getOrDefault(name, "");
        return (value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value).strip();
    }
}
