package io.kvorum.ctl.v2;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Text;
import io.kvorum.ctl.session.StartedProgram;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Commands on the tree of keys. */
final class Keys {
    private final Http http;
    private final Options options;
    private final String format;
    private final Invocation invocation;

    Keys(Http http, Options options, String format, Invocation invocation) {
        this.http = http;
        this.options = options;
        this.format = format;
        this.invocation = invocation;
    }

    void run(String command) {
        switch (command) {
            case "set" -> {
                write(
                        "PUT",
                        form(
                                "value",
                                value(),
                                "ttl",
                                ttl(),
                                "prevValue",
                                expectedValue("swap-with-value"),
                                "prevIndex",
                                index("swap-with-index")));
            }
            case "mk" -> {
                String value = value();
                if (options.isOn("in-order")) {
                    write("POST", form("value", value, "ttl", ttl()));
                } else {
                    write("PUT", form("value", value, "ttl", ttl(), "prevExist", "false"));
                }
            }
            case "update" -> {
                write("PUT", form("value", value(), "ttl", ttl(), "prevExist", "true"));
            }
            case "mkdir" -> {
                directory(form("dir", "true", "ttl", ttl(), "prevExist", "false"));
            }
            case "setdir" -> {
                directory(form("dir", "true", "ttl", ttl()));
            }
            case "updatedir" -> {
                directory(form("dir", "true", "ttl", ttl(), "prevExist", "true"));
            }
            case "rm", "rmdir" -> {
                remove(command.equals("rmdir"));
            }
            case "get" -> {
                get();
            }
            default -> list();
        }
    }

    private String key() {
        if (options.words().isEmpty()) {
            throw new Failure(Failure.ERROR, " key required");
        }
        return path(options.words().get(0));
    }

    static String path(String key) {
        StringBuilder path = new StringBuilder("/v2/keys");
        for (String part : key.split("/")) {
            if (!part.isEmpty()) {
                path.append('/').append(encoded(part).replace("+", "%20"));
            }
        }
        return path.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private String value() {
        key();
        List<String> words = options.words();
        if (words.size() > 1) {
            return words.get(1);
        }
        try {
            String piped = Text.of(invocation.in().readAllBytes());
            if (!piped.isEmpty()) {
                return piped;
            }
        } catch (IOException unreadable) {
            // Treated as a missing value.
        }
        throw new Failure(Failure.ERROR, " value required");
    }

    private String ttl() {
        return options.number("ttl") > 0 ? Long.toString(options.number("ttl")) : "";
    }

    /** The v2 API cannot compare with an empty value, and omitting the condition would make the write unconditional. */
    private String expectedValue(String flag) {
        String value = options.text(flag, "");
        if (value.isEmpty() && options.isGiven(flag)) {
            throw new Failure(
                    Failure.ERROR,
                    " --" + flag + " must not be empty; to compare with an empty value, use the key's index");
        }
        return value;
    }

    private String index(String flag) {
        if (options.number(flag) < 0) {
            throw new Failure(Failure.ERROR, " --" + flag + " must not be negative");
        }
        return options.number(flag) > 0 ? Long.toString(options.number(flag)) : "";
    }

    /** Form-encodes name-value pairs. Empty values are omitted, except for the key's {@code value}. */
    private static String form(String... pairs) {
        StringBuilder form = new StringBuilder();
        for (int i = 0; i < pairs.length; i += 2) {
            if (!pairs[i + 1].isEmpty() || pairs[i].equals("value")) {
                form.append(form.isEmpty() ? "" : "&")
                        .append(pairs[i])
                        .append('=')
                        .append(encoded(pairs[i + 1]));
            }
        }
        return form.toString();
    }

    private void write(String method, String form) {
        new Event(http.send(method, key(), form, false)).print(format, invocation.out());
    }

    private void directory(String form) {
        Event event = new Event(http.send("PUT", key(), form, false));
        if (!format.equals("simple")) {
            event.print(format, invocation.out());
        }
    }

    private void remove(boolean directoryOnly) {
        String query = form(
                "dir",
                directoryOnly || options.isOn("dir") ? "true" : "",
                "recursive",
                options.isOn("recursive") ? "true" : "",
                "prevValue",
                expectedValue("with-value"),
                "prevIndex",
                index("with-index"));
        Event event = new Event(http.send("DELETE", key() + (query.isEmpty() ? "" : "?" + query), "", false));
        if (!event.isDirectory() || !format.equals("simple")) {
            event.print(format, invocation.out());
        }
    }

    private Event read(String path) {
        return new Event(http.send(
                "GET",
                path + "?quorum=" + options.isOn("quorum") + "&recursive=" + options.isOn("recursive") + "&sorted="
                        + options.isOn("sort"),
                "",
                false));
    }

    private void get() {
        Event event = read(key());
        if (event.isDirectory()) {
            throw new Failure(Failure.ERROR, Http.PLAIN + Http.text(event.node(), "key") + ": is a directory");
        }
        event.print(format, invocation.out());
    }

    private void list() {
        Event event =
                read(path(options.words().isEmpty() ? "/" : options.words().get(0)));
        if (!format.equals("simple")) {
            event.print(format, invocation.out());
        } else if (!event.isDirectory()) {
            invocation.out().line(Http.text(event.node(), "key"));
        } else {
            names(event.node());
        }
    }

    private void names(JsonObject directory) {
        JsonArray nodes = directory.getAsJsonArray("nodes");
        if (nodes == null) {
            return;
        }
        for (JsonElement child : nodes) {
            JsonObject node = child.getAsJsonObject();
            invocation.out().line(Http.text(node, "key") + (node.has("dir") && options.isOn("p") ? "/" : ""));
            names(node);
        }
    }

    /** Prints the next change, or all changes with {@code --forever}. */
    void watch() {
        String key = key();
        long after = options.number("after-index");
        do {
            Event event = next(key, after);
            if (options.isOn("recursive")) {
                invocation.out().line("[" + event.action() + "] " + Http.text(event.node(), "key"));
            }
            event.print(format, invocation.out());
            invocation.out().flush();
            after = event.number("modifiedIndex");
        } while (options.isOn("forever"));
    }

    private Event next(String key, long after) {
        return new Event(http.send(
                "GET",
                key + "?wait=true&recursive=" + options.isOn("recursive")
                        + (after > 0 ? "&waitIndex=" + (after + 1) : ""),
                "",
                true));
    }

    /** Runs a program for each change. */
    void execute() {
        List<String> words = options.words();
        int programBegin = words.size() > 1 && words.get(1).equals("--") ? 2 : 1;
        if (words.size() <= programBegin) {
            throw new Failure(Failure.ERROR, " key and command to exec required");
        }
        long after = options.number("after-index");
        while (true) {
            Event event = next(path(words.get(0)), after);
            after = event.number("modifiedIndex");
            ProcessBuilder program = StartedProgram.builder(
                    words.subList(programBegin, words.size()),
                    Map.of(
                            "ETCD_WATCH_ACTION", event.action(),
                            "ETCD_WATCH_MODIFIED_INDEX", Long.toString(after),
                            "ETCD_WATCH_KEY", Http.text(event.node(), "key"),
                            "ETCD_WATCH_VALUE", Http.text(event.node(), "value")),
                    invocation);
            try {
                invocation.out().flush();
                invocation.process().run(program);
            } catch (IOException missing) {
                throw new Failure(Failure.ERROR, Http.PLAIN + missing.getMessage());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
