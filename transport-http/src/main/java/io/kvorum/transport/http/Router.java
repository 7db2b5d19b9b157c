package io.kvorum.transport.http;

import io.kvorum.spi.ComponentException;
import io.kvorum.transport.http.console.ConsolePages;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.gateway.Gateway;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds who answers a path. */
final class Router implements HttpHandler {
    /** Those of all releases of etcd, so that clients of all ages work; etcd itself drops the older ones (S102). */
    private static final List<String> PREFIXES = List.of("/v3/", "/v3beta/", "/v3alpha/");

    private static final String CONSOLE = "/ui";

    /** Also while their features are disabled. */
    private static final List<String> RESERVED =
            List.of("/v2/", "/v3/", "/v3beta/", "/v3alpha/", CONSOLE + "/", "/debug/");

    private final Map<String, HttpHandler> pages = new HashMap<>();

    /** By prefixes that end with a slash. */
    private final Map<String, HttpHandler> trees = new HashMap<>();

    private final Gateway gateway;
    private boolean hasConsole;

    /** Null until the first request for it, so that the start of a member loads no class of it. */
    private volatile ConsolePages console;

    /** @param gateway null if it is switched off */
    Router(Gateway gateway) {
        this.gateway = gateway;
    }

    Router page(String path, HttpHandler handler) {
        pages.put(path, handler);
        return this;
    }

    Router pages(Map<String, HttpHandler> more) {
        pages.putAll(more);
        return this;
    }

    /** Adds a handler for a path and for everything below it; no other tree begins there. */
    Router tree(String path, HttpHandler handler) {
        pages.put(path, handler);
        trees.put(path + "/", handler);
        return this;
    }

    /**
     * Adds a plug-in's route, after all other pages.
     *
     * @throws ComponentException if the path is the server's
     */
    void pluginPage(String path, HttpHandler handler) {
        if (page(path) != null || RESERVED.stream().anyMatch((path + "/")::startsWith)) {
            throw new ComponentException(
                    "a service declares the HTTP path " + path + ", which belongs to the server; choose another");
        }
        pages.put(path, handler);
    }

    /** Adds the console, if its files are on the class path. */
    Router withConsole() {
        hasConsole = true;
        return this;
    }

    /** Adds the pages of another router. */
    Router pagesOf(Router other) {
        pages.putAll(other.pages);
        return this;
    }

    @Override
    public void handle(HttpExchange exchange) {
        String path = exchange.path();
        HttpHandler page = page(path);
        String call = call(path);
        if (page != null) {
            page.handle(exchange);
        } else if (call != null) {
            gateway.handle(call, exchange);
        } else if (hasConsole && (path.equals(CONSOLE) || path.startsWith(CONSOLE + "/"))) {
            console().handle(exchange);
        } else {
            exchange.answer(HttpAnswer.notFound());
        }
    }

    private ConsolePages console() {
        ConsolePages pages = console;
        if (pages == null) {
            // Two threads may both make one; the second only reads the files again.
            pages = new ConsolePages();
            console = pages;
        }
        return pages;
    }

    /** Whether the client of a call there says more than one thing. */
    boolean isConversation(String path) {
        String call = call(path);
        return call != null && gateway.isConversation(call);
    }

    /** What the gateway knows a call by, or null if it is none of its own. */
    private String call(String path) {
        for (String prefix : PREFIXES) {
            if (gateway != null && path.startsWith(prefix)) {
                return path.substring(prefix.length());
            }
        }
        return null;
    }

    private HttpHandler page(String path) {
        HttpHandler page = pages.get(path);
        if (page == null) {
            for (Map.Entry<String, HttpHandler> tree : trees.entrySet()) {
                if (path.startsWith(tree.getKey())) {
                    return tree.getValue();
                }
            }
        }
        return page;
    }
}
