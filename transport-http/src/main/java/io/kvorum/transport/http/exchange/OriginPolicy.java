package io.kvorum.transport.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which requests of browsers are executed (H80): those of the member's own pages, and of the origins in {@code cors}. Other
 * clients are restricted only by {@link #guardingLoopback}. Immutable.
 */
public final class OriginPolicy {
    private static final String REFUSAL =
            "the member does not serve web pages of this origin or host name; open it by its IP address or"
                    + " an advertised client URL, or add the page's origin to --cors";

    private static final String LOOPBACK_REFUSAL =
            "the member does not serve the v2 API under this host name on a loopback address; use an IP address,"
                    + " localhost or an advertised client URL, or add the name to --host-whitelist, as in '*,NAME'";
    private static final String FETCH_SITE = "sec-fetch-site";

    private final Set<String> origins;
    private final Set<String> hostNames;

    /** @param hosts further names or URLs under which the member is known */
    OriginPolicy(Set<String> origins, Collection<String> hosts) {
        this.origins = origins;
        this.hostNames = Stream.concat(origins.stream(), hosts.stream())
                .map(url -> hostName(authority(url)).toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Responds with 403 if the request is not allowed. */
    public boolean refuses(HttpExchange exchange) {
        boolean refused = !allows(exchange.headers(), exchange.security().encrypted());
        if (refused) {
            refuse(exchange, REFUSAL);
        }
        return refused;
    }

    /**
     * Protects a handler that returns keys for a GET. A page can hide its user agent, so on a loopback address, which relies on being
     * private, every client is checked like a browser.
     */
    public HttpHandler guardingLoopback(HttpHandler handler) {
        return exchange -> {
            // A browser always sends a host name.
            boolean mayBeLocalPage = exchange.isOnLoopback()
                    && !exchange.headers().get(HttpHeaderNames.HOST, "").isEmpty();
            if (!mayBeLocalPage
                    || allows(exchange.headers(), exchange.security().encrypted(), true)) {
                handler.handle(exchange);
            } else {
                refuse(exchange, LOOPBACK_REFUSAL);
            }
        };
    }

    private static void refuse(HttpExchange exchange, String reason) {
        exchange.answer(output -> {
            output.closeAfterwards(); // The body of a streaming call has not been read.
            output.whole(HttpAnswer.error(HttpStatus.FORBIDDEN, reason));
        });
    }

    public boolean allows(HttpHeaders headers, boolean encrypted) {
        // Every current browser has "Gecko" in its user agent.
        return allows(
                headers, encrypted, headers.get(HttpHeaderNames.USER_AGENT, "").contains("Gecko"));
    }

    private boolean allows(HttpHeaders headers, boolean encrypted, boolean mayBeBrowser) {
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (origins.contains(HttpSettings.ALL) || origin != null && origins.contains(origin)) {
            return true;
        }
        String host = headers.get(HttpHeaderNames.HOST, "");
        // Pages cannot set Sec- headers, and browsers send this one only over TLS, which a proxy may have ended, or to
        // loopback names.
        String site = headers.get(FETCH_SITE);
        if (origin == null) {
            // A page's GET for its own origin has no such header.
            return !mayBeBrowser || encrypted || site != null || cannotBeRebound(host);
        }
        boolean sameHost = authority(origin).equalsIgnoreCase(host);
        boolean securePage = origin.startsWith("https://");
        // Such a page cannot open a WebSocket without TLS, but it can submit a form.
        boolean usedTls = encrypted || headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY);
        return securePage && "same-origin".equals(site) || sameHost && (securePage && usedTls || cannotBeRebound(host));
    }

    /** Without TLS, the owner of any other name can point it at this member, and so share an origin with it. */
    private boolean cannotBeRebound(String host) {
        String name = hostName(host).toLowerCase(Locale.ROOT);
        return NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name)
                || ("." + name).endsWith(".localhost")
                || hostNames.contains(name);
    }

    private static String authority(String url) {
        int scheme = url.indexOf("://");
        return scheme < 0 ? url : url.substring(scheme + "://".length());
    }

    /** A {@code Host} header without its port and brackets. */
    public static String hostName(String host) {
        int port = host.lastIndexOf(':');
        boolean hasPort =
                port >= 0 && host.indexOf(']', port) < 0 && (host.startsWith("[") || host.indexOf(':') == port);
        String name = hasPort ? host.substring(0, port) : host;
        return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    }
}
