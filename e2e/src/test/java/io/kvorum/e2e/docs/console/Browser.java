package io.kvorum.e2e.docs.console;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Chromium without a window and with one page, used as people do: by what they see, by clicks and by keys. It notes what the page asks
 * for, and whatever the browser complains of. One thread.
 */
final class Browser implements AutoCloseable {
    static final Gson JSON = new Gson();

    /** Elsewhere than on the PATH: the name of a system property. */
    private static final String PROGRAM = "kvorum.chromium";

    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome", "chrome");
    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    /** Chromium asks its maker for news; tests are none of that one's business. */
    private static final List<String> FLAGS = List.of(
            "--headless",
            "--disable-gpu",
            "--disable-quic",
            "--disable-dev-shm-usage",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync",
            "--disable-extensions",
            "--no-proxy-server",
            "--host-resolver-rules=MAP *.example 127.0.0.1",
            "--ignore-certificate-errors",
            "--remote-debugging-port=0");

    /** Answers take 40 ms, so that a page or a test that does not wait for one fails each time, and not once in a hundred runs. */
    private static final int LATENCY_MILLISECONDS = 40;

    private final ChildProcess process;
    private final Path directory;
    private final DevTools page;
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Queue<String> complaints = new ConcurrentLinkedQueue<>();
    private volatile String lastFrame = "";

    private Browser(ChildProcess process, Path directory, URI page) {
        this.process = process;
        this.directory = directory;
        this.page = new DevTools(page, this::note);
        for (String part : List.of("Page", "Runtime", "Network", "Log")) {
            this.page.send(part + ".enable", Map.of());
        }
        setOffline(false);
        this.page.send("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    }

    /**
     * Starts one, or skips the calling tests where there is none.
     *
     * @param directory an empty one, for what it writes
     */
    static Browser start(Path directory) {
        Optional<Path> program = program();
        Assumptions.assumeTrue(
                program.isPresent(),
                "no Chromium (Debian: chromium); -D" + PROGRAM + " names one that is not on the PATH");
        return start(program.orElseThrow(), directory);
    }

    /** The program, if this machine has it. */
    private static Optional<Path> program() {
        String named = System.getProperty(PROGRAM);
        if (named != null) {
            return Optional.of(Path.of(named));
        }
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static Browser start(Path program, Path directory) {
        List<String> command = new ArrayList<>(List.of(program.toString(), "--user-data-dir=" + directory));
        command.addAll(FLAGS);
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox"); // It refuses to start for root with one.
        }
        command.add("about:blank");
        ChildProcess process = ChildProcess.start(command, directory, directory.resolve("browser.log"), Map.of());
        try {
            return new Browser(process, directory, firstPage(process, directory.resolve("DevToolsActivePort")));
        } catch (RuntimeException | Error failure) {
            process.close();
            throw failure;
        }
    }

    private static URI firstPage(ChildProcess process, Path portFile) {
        String port = Await.answer(START_LIMIT, () -> "a browser:\n" + process.log(), () -> firstLine(portFile));
        return Await.answer(
                START_LIMIT,
                () -> "a page of the browser",
                () -> pages(port)
                        .filter(target -> "page".equals(target.get("type").getAsString()))
                        .map(target ->
                                URI.create(target.get("webSocketDebuggerUrl").getAsString()))
                        .findFirst());
    }

    private static Stream<JsonObject> pages(String port) {
        String list = Http.get("http://127.0.0.1:" + port + "/json/list").body();
        return JsonParser.parseString(list).getAsJsonArray().asList().stream().map(JsonElement::getAsJsonObject);
    }

    /** Empty until the line is whole. */
    private static Optional<String> firstLine(Path file) {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.contains("\n") ? Optional.of(text.lines().findFirst().orElseThrow()) : Optional.empty();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void note(JsonObject event) {
        JsonObject parameters = event.getAsJsonObject("params");
        switch (event.get("method").getAsString()) {
            case "Network.requestWillBeSent" -> {
                JsonObject request = parameters.getAsJsonObject("request");
                JsonElement body = request.get("postData");
                requests.add(request.get("url").getAsString() + (body == null ? "" : " " + body.getAsString()));
            }
            case "Network.webSocketCreated" ->
                requests.add(parameters.get("url").getAsString());
            case "Network.webSocketFrameReceived" ->
                lastFrame = parameters
                        .getAsJsonObject("response")
                        .get("payloadData")
                        .getAsString();
            case "Runtime.exceptionThrown", "Page.javascriptDialogOpening" -> complaints.add(parameters.toString());
            case "Log.entryAdded" -> {
                // Answers of the server with an error are entries too; the page says them to its reader.
                JsonObject entry = parameters.getAsJsonObject("entry");
                if (!"network".equals(entry.get("source").getAsString())) {
                    complaints.add(entry.get("text").getAsString());
                }
            }
            default -> {}
        }
    }

    /** Goes to an address, as if it was typed; the page is new even if only the part behind # is another one. */
    void open(String address) {
        // Otherwise the browser would ask about the unsaved text of an earlier test.
        evaluate("document.querySelectorAll('.editor, dialog').forEach(one => one.remove())");
        page.send("Page.navigate", Map.of("url", "about:blank"));
        await("location.href === 'about:blank'");
        page.send("Page.navigate", Map.of("url", address));
        await("document.readyState === 'complete' && document.querySelector('main')?.firstElementChild != null");
    }

    /** Goes to a page that is not the console. Names under {@code .example} resolve to 127.0.0.1. */
    void visit(String address) {
        page.send("Page.navigate", Map.of("url", address));
        await("document.readyState === 'complete' && location.href === " + JSON.toJson(address));
    }

    /** Evaluates an expression in the page, and waits if it is a promise. */
    JsonElement evaluate(String expression) {
        JsonObject answer = page.send(
                "Runtime.evaluate",
                Map.of("expression", expression, "awaitPromise", true, "returnByValue", true, "userGesture", true));
        if (answer.has("exceptionDetails")) {
            throw new AssertionError(expression + "\n" + answer.get("exceptionDetails"));
        }
        JsonElement value = answer.getAsJsonObject("result").get("value");
        return value == null ? JsonNull.INSTANCE : value;
    }

    /** Waits until an expression is true. */
    void await(String expression) {
        Await.until(() -> expression + " in\n" + text(), () -> isTrue(expression));
    }

    /** Evaluates a condition once. It is false if it fails, as it may during a navigation. */
    boolean isTrue(String expression) {
        try {
            JsonElement value =
                    evaluate("(() => { try { return Boolean(" + expression + "); } catch { return false; } })()");
            return value.isJsonPrimitive() && value.getAsBoolean();
        } catch (DevTools.CommandFailure betweenDocuments) {
            return false;
        }
    }

    /** What there is to read on the page. */
    String text() {
        return evaluate("document.body?.innerText ?? ''").getAsString();
    }

    /** Waits until a text can be read. */
    void see(String text) {
        Await.until(
                () -> "\"" + text + "\" in\n" + text(),
                () -> isTrue("document.body.innerText.includes(" + JSON.toJson(text) + ")"));
    }

    /** Waits until a text can no longer be read. */
    void seeNo(String text) {
        await("!document.body.innerText.includes(" + JSON.toJson(text) + ")");
    }

    /** Waits until the elements of a CSS selector have exactly these texts, in this order. */
    void seeAll(String selector, String... texts) {
        await("JSON.stringify(Array.from(document.querySelectorAll(%s), one => one.innerText)) === JSON.stringify(%s)"
                .formatted(JSON.toJson(selector), JSON.toJson(texts)));
    }

    /** Follows a link within the console, such as {@code keys/a}. */
    void go(String place) {
        evaluate("location.hash = " + JSON.toJson("#/" + place));
    }

    /** The clipboard's text. The open page must have a loopback address. */
    String clipboard() {
        page.send(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        return evaluate("navigator.clipboard.readText()").getAsString();
    }

    /** Clicks on what has exactly this text: a button, a link, a row. */
    void click(String text) {
        // Found and clicked in one step: between two, the page may draw itself anew.
        await("(" + control(text) + ".click(), true)");
    }

    /** Double-clicks with the mouse, so the second click hits whatever the first one has put in that place. */
    void doubleClick(String text) {
        await(control(text));
        JsonObject box =
                evaluate(control(text) + ".getBoundingClientRect().toJSON()").getAsJsonObject();
        double x = box.get("x").getAsDouble() + box.get("width").getAsDouble() / 2;
        double y = box.get("y").getAsDouble() + box.get("height").getAsDouble() / 2;
        for (int count = 1; count <= 2; count++) {
            for (String type : List.of("mousePressed", "mouseReleased")) {
                page.send(
                        "Input.dispatchMouseEvent",
                        Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", count));
            }
        }
    }

    /** An expression for the enabled control with this text, in the top dialog if there is one. */
    static String control(String text) {
        return "[...([...document.querySelectorAll('dialog')].at(-1) ?? document).querySelectorAll("
                + "'button, a, summary, [role=treeitem]')].find(one => one.innerText.split('\\n')[0] === "
                + JSON.toJson(text)
                + " && one.checkVisibility() && !one.disabled)";
    }

    /** Replaces what is in a field, which is known by its label. */
    void fill(String label, String text) {
        String field = "[...document.querySelectorAll('input, textarea, select')].findLast(one => (one.ariaLabel ??"
                + " one.closest('label')?.firstChild.textContent) === " + JSON.toJson(label) + ")";
        await("(" + field + ".focus(), document.activeElement.select(), true)");
        if (text.isEmpty()) {
            press("Delete");
        } else {
            page.send("Input.insertText", Map.of("text", text));
        }
    }

    /** Presses keys one after the other: names as in {@code KeyboardEvent.key}. */
    void press(String... keys) {
        for (String key : keys) {
            String text = key.equals("Enter") ? "\r" : key.length() == 1 ? key : "";
            int code = switch (key) {
                case "Enter" -> 13;
                case "Tab" -> 9;
                case "Delete" -> 46;
                case "Escape" -> 27;
                default -> 0;
            };
            page.send(
                    "Input.dispatchKeyEvent",
                    Map.of("type", "keyDown", "key", key, "text", text, "windowsVirtualKeyCode", code));
            page.send("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key, "windowsVirtualKeyCode", code));
        }
    }

    void resize(int width, int height) {
        page.send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** While the browser is offline, each request fails at once. */
    void setOffline(boolean offline) {
        page.send(
                "Network.emulateNetworkConditions",
                Map.of(
                        "offline",
                        offline,
                        "latency",
                        LATENCY_MILLISECONDS,
                        "downloadThroughput",
                        -1,
                        "uploadThroughput",
                        -1));
    }

    /** Waits until the newest WebSocket message from the server contains all these texts. */
    void awaitFrame(String... texts) {
        Await.until(
                () -> List.of(texts) + " in " + lastFrame,
                () -> Stream.of(texts).allMatch(lastFrame::contains));
    }

    /** Addresses that the page asked for, with what it sent. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    /** Errors, refused scripts, and dialogs that a page should never have opened. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    @Override
    public void close() {
        page.close();
        stop(process);
        // Links that lead out of the directory.
        List.of("SingletonLock", "SingletonCookie", "SingletonSocket")
                .forEach(link -> directory.resolve(link).toFile().delete());
    }

    /** Stops a browser and its child processes. */
    static void stop(ChildProcess process) {
        List<ProcessHandle> children = ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .toList();
        process.stop();
        // Child processes outlive the browser, and would write to its directory while the test deletes it.
        children.forEach(ProcessHandle::destroyForcibly);
        // An orphan that has not been reaped still counts as alive, but has no command.
        Await.until(
                () -> "the exit of the browser's child processes",
                () -> children.stream().allMatch(child -> child.info().command().isEmpty()));
    }
}
