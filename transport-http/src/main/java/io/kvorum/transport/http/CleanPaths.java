package io.kvorum.transport.http;

import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.exchange.HttpStatus;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Sends those who ask for {@code //version} or {@code /./health} to the path they mean, as Go's library does. */
final class CleanPaths implements HttpHandler {
    /** Clients of the old API know no later kind of redirection (V10). */
    private static final String OLD_API = "/v2/";

    private final boolean gateway;
    private final boolean oldApi;
    private final HttpHandler next;

    /**
     * @param gateway whether there is something below {@code /v3/}
     * @param oldApi whether there is something below {@code /v2/}
     */
    CleanPaths(boolean gateway, boolean oldApi, HttpHandler next) {
        this.gateway = gateway;
        this.oldApi = oldApi;
        this.next = next;
    }

    @Override
    public void handle(HttpExchange exchange) {
        String path = exchange.path();
        String clean = path.startsWith("/") ? clean(path) : path;
        if (clean.equals(path)) {
            next.handle(exchange);
        } else {
            int query = exchange.uri().indexOf('?');
            String location = escaped(clean) + (query < 0 ? "" : exchange.uri().substring(query));
            boolean old = oldApi && clean.startsWith(OLD_API);
            HttpStatus status = old ? HttpStatus.MOVED_PERMANENTLY : HttpStatus.TEMPORARY_REDIRECT;
            exchange.answer(redirect(exchange, status, location));
        }
    }

    private String clean(String path) {
        if (gateway && path.equals("/v3")) {
            return "/v3/";
        }
        if (!path.contains("//") && !path.contains("/.")) {
            return path;
        }
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/")) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        String clean = "/" + String.join("/", parts);
        return path.endsWith("/") && !parts.isEmpty() ? clean + "/" : clean;
    }

    private static String escaped(String path) {
        try {
            return new URI(null, null, path, null).toASCIIString();
        } catch (URISyntaxException impossible) {
            throw new IllegalArgumentException("the normalized path is not a valid URI: " + path, impossible);
        }
    }

    private static HttpAnswer redirect(HttpExchange exchange, HttpStatus status, String location) {
        if (!exchange.isGet() && !exchange.method().equals("HEAD")) {
            return new HttpAnswer(status, List.of("Location", location), new byte[0]);
        }
        String link = location.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&#34;")
                .replace("'", "&#39;");
        return HttpAnswer.of(
                        status, "text/html; charset=utf-8", "<a href=\"" + link + "\">" + status.phrase() + "</a>.\n\n")
                .with("Location", location);
    }
}
