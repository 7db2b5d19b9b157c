package io.kvorum.spi.client;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.config.ConfigKey;
import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The addresses of one protocol, for {@link ClientTransportContext#listen} and {@link ClientTransportContext#listenForDatagrams}.
 *
 * @param scheme the URL scheme without TLS, such as {@code redis}; also the protocol's name in metrics and in ALPN
 * @param urls at least one {@code scheme://host:port}. An {@code s} after the scheme selects TLS, and port 0 picks a free port
 */
public record ListenUrls(String scheme, List<URI> urls) {
    /** Throws {@link IllegalArgumentException} if there is no URL, or one has another form. */
    public ListenUrls {
        urls = List.copyOf(urls);
        if (urls.isEmpty() || !urls.stream().allMatch(url -> isValid(scheme, url))) {
            throw new IllegalArgumentException(
                    "expected " + scheme + "://host:port, or " + scheme + "s://host:port for TLS");
        }
    }

    private static boolean isValid(String scheme, URI url) {
        // URI.getHost finds no host in a name with an underscore, and the SPI cannot depend on the server's URL parser.
        Matcher parts = Pattern.compile(Pattern.quote(scheme) + "s?://(?:[\\w.-]+|\\[[^]]+]):(0|[1-9]\\d{0,4})")
                .matcher(url.toString());
        return parts.matches() && Integer.parseInt(parts.group(1)) <= 65_535;
    }

    /** Declares a setting with comma-separated URLs. Its default is the given port on the loopback address, without TLS. */
    public static ConfigKey<ListenUrls> setting(String name, String scheme, int defaultPort) {
        return ConfigKey.of(
                name,
                "urls",
                parse(scheme, scheme + "://127.0.0.1:" + defaultPort),
                "URLs to listen on: " + scheme + "://host:port, or " + scheme + "s://host:port for TLS.",
                text -> parse(scheme, text));
    }

    /**
     * Like {@link #setting}, for UDP, which has no TLS.
     *
     * @since 1.16
     */
    @Experimental
    public static ConfigKey<ListenUrls> datagramSetting(String name, String scheme, int defaultPort) {
        String form = scheme + "://host:port";
        return ConfigKey.of(
                name,
                "urls",
                parse(scheme, scheme + "://127.0.0.1:" + defaultPort),
                "URLs to listen on: " + form + ".",
                text -> {
                    if (!Stream.of(text.split(","))
                            .map(String::strip)
                            .allMatch(url -> url.startsWith(scheme + "://") && isValid(scheme, URI.create(url)))) {
                        throw new IllegalArgumentException("expected " + form
                                + (text.contains(scheme + "s://") ? "; UDP does not support TLS" : ""));
                    }
                    return parse(scheme, text);
                });
    }

    private static ListenUrls parse(String scheme, String text) {
        return new ListenUrls(
                scheme,
                Stream.of(text.split(",")).map(String::strip).map(URI::create).toList());
    }

    /** Whether the URL has this protocol's TLS scheme. */
    public boolean usesTls(URI url) {
        return (scheme + "s").equals(url.getScheme());
    }

    @Override
    public String toString() {
        return urls.stream().map(URI::toString).collect(Collectors.joining(","));
    }
}
