package io.kvorum.e2e.docs.console;

import com.google.gson.JsonObject;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Headless Firefox with one page. It is driven with WebDriver BiDi, whose messages have the same form as Chromium's. One thread. */
final class Firefox implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("WebDriver BiDi listening on (ws://\\S+)\\R");

    /** Firefox contacts its vendor at startup. Without DNS and a proxy, it reaches only the addresses that a test gives it. */
    private static final String PREFERENCES = """
            user_pref("network.dns.disabled", true);
            user_pref("network.proxy.type", 0);
            """;

    private final ChildProcess process;
    private final DevTools session;
    private final String context;

    private Firefox(ChildProcess process) {
        this.process = process;
        String address = Await.answer(
                Duration.ofSeconds(90),
                () -> "a browser:\n" + process.log(),
                () -> ADDRESS.matcher(process.log()).results().findFirst().map(match -> match.group(1)));
        session = new DevTools(URI.create(address + "/session"), event -> {});
        session.send("session.new", Map.of("capabilities", Map.of()));
        context = session.send("browsingContext.create", Map.of("type", "tab"))
                .get("context")
                .getAsString();
    }

    /** Starts Firefox with an empty profile directory, or skips the calling test if it is not installed. */
    static Firefox start(Path profile) throws IOException {
        String program = Programs.require("firefox-esr").toString();
        Files.writeString(profile.resolve("user.js"), PREFERENCES);
        ChildProcess process = ChildProcess.start(
                List.of(
                        program,
                        "--headless",
                        "--no-remote",
                        "--profile",
                        profile.toString(),
                        "--remote-debugging-port=0"),
                profile,
                profile.resolve("browser.log"),
                Map.of("HOME", profile.toString()));
        try {
            return new Firefox(process);
        } catch (RuntimeException | Error failure) {
            process.close();
            throw failure;
        }
    }

    void open(String address) {
        session.send("browsingContext.navigate", Map.of("context", context, "url", address, "wait", "complete"));
    }

    /** Waits until an expression is true. An exception counts as false. */
    void await(String expression) {
        Await.until(
                () -> expression + " in\n" + evaluate("location.href + document.body.innerText"),
                () -> evaluate("Boolean(" + expression + ")").equals("true"));
    }

    private String evaluate(String expression) {
        JsonObject response = session.send(
                "script.evaluate",
                Map.of(
                        "expression",
                        expression,
                        "target",
                        Map.of("context", context),
                        "awaitPromise",
                        false,
                        "userActivation",
                        true));
        return response.has("result")
                ? response.getAsJsonObject("result").get("value").getAsString()
                : "";
    }

    void see(String text) {
        await("document.body.innerText.includes(" + Browser.JSON.toJson(text) + ")");
    }

    void click(String text) {
        await("(" + Browser.control(text) + ".click(), true)");
    }

    /** Replaces the text of the field that a CSS selector finds, with key presses. */
    void type(String selector, String text) {
        await("(document.querySelector(" + Browser.JSON.toJson(selector)
                + ").focus(), document.activeElement.select(), true)");
        var presses = Stream.of(text.split(""))
                .flatMap(key -> Stream.of("keyDown", "keyUp").map(type -> Map.of("type", type, "value", key)))
                .toList();
        session.send(
                "input.performActions",
                Map.of(
                        "context",
                        context,
                        "actions",
                        List.of(Map.of("type", "key", "id", "keyboard", "actions", presses))));
    }

    @Override
    public void close() {
        session.close();
        Browser.stop(process);
    }
}
