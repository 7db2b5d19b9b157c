package io.kvorum.e2e.docs.console;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client for Chromium's DevTools protocol and for WebDriver BiDi: commands with responses, and events. One thread sends. */
final class DevTools implements AutoCloseable {
    private static final long LIMIT_SECONDS = 60;

    private final Map<Integer, CompletableFuture<JsonObject>> waiting = new ConcurrentHashMap<>();
    private final AtomicInteger last = new AtomicInteger();
    private final Consumer<JsonObject> events;
    private final WebSocket socket;

    /** @param events is given each event, on a thread of the socket */
    DevTools(URI page, Consumer<JsonObject> events) {
        this.events = events;
        this.socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(page, new Messages())
                .join();
    }

    /** Sends a command, and waits for its result. */
    JsonObject send(String method, Map<String, ?> parameters) {
        int id = last.incrementAndGet();
        JsonObject command = new JsonObject();
        command.addProperty("id", id);
        command.addProperty("method", method);
        command.add("params", Browser.JSON.toJsonTree(parameters));
        CompletableFuture<JsonObject> answer = new CompletableFuture<>();
        waiting.put(id, answer);
        socket.sendText(command.toString(), true).join();
        JsonObject message = answer.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
        if (message.has("error")) {
            throw new CommandFailure(method + ": " + message);
        }
        return message.getAsJsonObject("result");
    }

    private void receive(JsonObject message) {
        CompletableFuture<JsonObject> answer =
                message.has("id") ? waiting.remove(message.get("id").getAsInt()) : null;
        if (answer == null) {
            events.accept(message);
        } else {
            answer.complete(message);
        }
    }

    @Override
    public void close() {
        socket.abort();
    }

    /** The browser answered a command with an error. */
    static final class CommandFailure extends IllegalStateException {
        private static final long serialVersionUID = 1;

        CommandFailure(String message) {
            super(message);
        }
    }

    /** Puts messages together that come in parts. */
    private final class Messages implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean end) {
            text.append(part);
            if (end) {
                receive(JsonParser.parseString(text.toString()).getAsJsonObject());
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
