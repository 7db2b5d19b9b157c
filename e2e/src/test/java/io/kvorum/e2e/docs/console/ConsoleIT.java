package io.kvorum.e2e.docs.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People at the console, while programs go on with the store. One server and one browser serve all of them. */
final class ConsoleIT {
    /** Where a page would take a text for markup, this makes an element, and a dialog. */
    private static final String MARKUP = "<img src=x onerror=alert(1)><script>alert(2)</script>";

    @TempDir
    static Path directory;

    private static Kvorum server;
    private static Browser browser;
    private static Store store;

    @BeforeAll
    static void start() {
        browser = Browser.start(directory);
        server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("name", "<b>n1</b>")
                .start();
        store = new Store(server.clientEndpoint());
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (server != null) {
            server.close();
        }
    }

    /** Whatever was done: nothing went elsewhere, nothing was refused by the page's own rules, and no request reads a store whole. */
    @AfterEach
    void thePageKeptToItsRules() {
        assertThat(browser.complaints()).isEmpty();
        assertThat(browser.requests())
                .allSatisfy(request -> assertThat(request)
                        .matches("(?s)(?:about:blank|(?:http|ws)://127\\.0\\.0\\.1:\\d+/).*")
                        .doesNotMatch("(?s).*/v3/kv/range .*range_end(?!.*\"limit\").*"));
    }

    private static void open(String page) {
        browser.open(server.clientEndpoint() + "/ui/#/" + page);
    }

    @Test
    void theKeyboardGoesThroughFoldersToAValue() {
        store.put("shop/cart/limits/items", "40");
        store.put("shop/cart/name", "Basket");
        open("keys");
        browser.see("shop/");
        browser.evaluate(
                "[...document.querySelectorAll('[role=treeitem]')].find(row => row.title === 'shop/').focus()");
        browser.press("ArrowRight");
        browser.see("cart/");
        browser.press("ArrowDown", "ArrowRight");
        browser.see("limits/");
        browser.await("document.querySelector('[title=\"shop/cart/name\"]')");
        browser.press("ArrowDown", "ArrowDown", "Enter");
        browser.see("Basket");
        assertThat(browser.evaluate("location.hash").getAsString()).isEqualTo("#/keys/shop/cart/name");
        browser.press("ArrowLeft", "ArrowLeft");
        browser.await("!document.body.innerText.includes('limits/')");
    }

    @Test
    @Tag("deep")
    void aLargeFolderIsReadInPages() {
        for (int part = 0; part < 10; part++) {
            int first = 100 * part;
            store.call(
                    "kv/txn",
                    Map.of(
                            "success",
                            IntStream.range(first, first + 100)
                                    .mapToObj(number -> Map.of(
                                            "request_put",
                                            Map.of("key", Store.base64("many/" + (1000 + number)), "value", "")))
                                    .toList()));
        }
        open("keys");
        browser.click("many/");
        browser.see("1099");
        browser.see("1,000"); // How many there are is counted beside
        assertThat(browser.text()).doesNotContain("1100");
        browser.click("Show more");
        browser.see("1199");
        browser.fill("Find keys", "ny/1777");
        browser.see("1 found in");
        browser.click("many/1777");
        browser.see("The value is empty.");
        open("folder/many/");
        browser.click("Delete folder");
        browser.see("Delete 1,000 keys?");
        browser.click("Delete");
        browser.see("Type 1000 to confirm the deletion.");
        assertThat(store.get("many/1777")).isNotNull();
        browser.fill("Number of keys", "1000");
        browser.click("Delete");
        browser.see("Deleted 1,000 keys.");
    }

    @Test
    void aFolderHasAPageAndIsDeletedOnlyAsCounted() {
        List<String> inside = List.of("bin/\u00ff\u0000%/", "bin/\u00ff\u0000%/a", "bin/\u00ff\u0000%/sub/\u00ff");
        List<String> outside = List.of("bin/\u00ff\u0000%", "bin/\u00ff\u0000%0", "bin/\u00ff\u0000%.");
        Stream.concat(inside.stream(), outside.stream()).forEach(key -> store.put(key, "v"));
        open("keys");
        browser.click("bin/");
        browser.see("6 keys");
        browser.click("\\xff\\x00%/");
        browser.await("document.querySelector('article strong').innerText === '3 keys'");
        browser.click("Delete folder");
        browser.see("Delete 3 keys?");
        store.put(inside.get(0) + "late", "v");
        browser.click("Delete");
        browser.see("nothing was deleted");
        assertThat(inside).allMatch(key -> store.get(key) != null);
        browser.click("Cancel");
        browser.click("Delete folder");
        browser.see("Delete 4 keys?");
        browser.click("Delete");
        browser.see("Deleted 4 keys.");
        browser.see("This folder is empty");
        assertThat(inside).allMatch(key -> store.get(key) == null);
        assertThat(outside).allMatch(key -> store.get(key) != null);
        browser.evaluate("document.querySelector('.breadcrumbs a').click()");
        browser.await("location.hash === '#/folder/bin/' && document.querySelectorAll('.entries a').length === 3");
    }

    /** The file has the values that kube-apiserver stored, and the objects that it returned for them as JSON. */
    @Test
    void kubernetesObjectsHaveTheFieldsThatTheApiServerReturns() throws IOException {
        open("keys");
        for (String line : Files.readAllLines(Path.of("src/test/resources/console/kubernetes-1.34.jsonl"))) {
            JsonObject sample = JsonParser.parseString(line).getAsJsonObject();
            String value = sample.get("value").getAsString();
            store.call("kv/put", Map.of("key", Store.base64(sample.get("key").getAsString()), "value", value));
            if (sample.has("object")) {
                JsonElement json = browser.evaluate(
                        "import('./kubernetes.js').then(k => k.toJson(k.decode(atob('" + value + "'))))");
                assertContains(
                        sample.get("key").getAsString(),
                        JsonParser.parseString(json.getAsString()),
                        sample.get("object"));
            }
        }
        open("keys//registry/configmaps/default/settings");
        browser.see("ConfigMap (v1)");
        browser.see("note: <img src=x onerror=alert(1)>");
        assertThat(browser.text()).doesNotContain("kubectl-create");
        browser.click("YAML");
        browser.see("manager: kubectl-create");
        browser.click("Edit");
        browser.await("document.querySelector('textarea').value.startsWith('6b 38 73 00')");
        open("keys//registry/roles/default/reader");
        browser.see("name: reader");
        browser.see("1: services");
        open("keys//registry/secrets/default/login");
        browser.see("type: Opaque");
        assertThat(browser.text()).doesNotContain("example-password");
        open("keys//registry/podtemplates/default/encrypted");
        browser.see("Encrypted by the Kubernetes API server with aescbc:v1, key “key1”.");
    }

    /** The stored form also has the zeros that JSON omits, and lacks its nulls and empty strings. */
    private static void assertContains(String path, JsonElement actual, JsonElement expected) {
        if (expected instanceof JsonObject object) {
            object.entrySet().stream()
                    .filter(field -> !field.getValue().isJsonNull())
                    .forEach(field -> assertContains(
                            path + "." + field.getKey(),
                            actual.getAsJsonObject().asMap().getOrDefault(field.getKey(), new JsonPrimitive("")),
                            field.getValue()));
        } else if (expected instanceof JsonArray array) {
            assertThat(actual.getAsJsonArray()).as(path).hasSameSizeAs(array);
            IntStream.range(0, array.size())
                    .forEach(i -> assertContains(
                            path + "." + i, actual.getAsJsonArray().get(i), array.get(i)));
        } else {
            assertThat(actual).as(path).isEqualTo(expected);
        }
    }

    @Test
    void malformedKubernetesValuesAreShownWithinLimits() {
        open("keys");
        JsonElement lengths = browser.evaluate("""
                import('./value.js').then(({formOf, formsOf, valueView, written}) => {
                    const varint = n => n < 128 ? String.fromCharCode(n) : String.fromCharCode(n & 127 | 128) + varint(n >> 7);
                    const field = (number, bytes) => varint(number << 3 | 2) + varint(bytes.length) + bytes;
                    const pod = raw => 'k8s\\0' + field(1, field(1, 'v1') + field(2, 'Pod')) + field(2, raw);
                    const valid = pod(field(1, field(1, 'a') + field(8, '\\x08\\x7f') + field(11, field(1, 'k') + field(2, 'v')))
                        + field(2, field(1, field(2, field(2, field(2, field(1, '1Gi')))))));
                    for (let at = 0; at < valid.length; at++) {
                        for (const rest of ['', ...Array.from('\\0\\x08\\x0d\\x7f\\xff', byte => byte + valid.slice(at + 1))]) {
                            const value = valid.slice(0, at) + rest;
                            Object.keys(formsOf(value)).forEach(form => valueView(value, form));
                        }
                    }
                    let deep = '';
                    for (let level = 0; level < 5000; level++) deep = field(1, deep);
                    return [pod(field(9, deep)), pod('\\x48\\x01'.repeat(500000))]
                        .map(value => written(value, formOf(value)))
                        .map(text => text.includes('too large to decode') ? text.length : 0);
                })""");
        assertThat(lengths.getAsJsonArray())
                .hasSize(2)
                .allSatisfy(length -> assertThat(length.getAsInt()).isBetween(1, 200_000));
    }

    @Test
    void anEditDoesNotOverwriteAChangeMadeMeanwhile() {
        store.put("note", "first");
        open("keys/note");
        browser.click("Edit");
        store.put("note", "of another");
        browser.fill("Value", "mine");
        browser.click("Save");
        browser.see("while you edited it");
        browser.see("of another");
        assertThat(store.get("note")).isEqualTo("of another");
        browser.click("Overwrite with my text");
        browser.see("Saved.");
        assertThat(store.get("note")).isEqualTo("mine");
        browser.click("Delete");
        store.put("note", "newer");
        browser.evaluate("document.querySelector('dialog .danger').click()");
        browser.see("The key has changed since you opened it");
        assertThat(store.get("note")).isEqualTo("newer");
    }

    /** JavaScript has no such numbers: 9007199254740993 would end in 2. */
    @Test
    void aValueKeepsItsBytesWhenSomethingElseInItIsChanged() {
        String lease = store.call("lease/grant", Map.of("TTL", 600)).get("ID").getAsString();
        store.call(
                "kv/put",
                Map.of(
                        "key",
                        Store.base64("numbers"),
                        "value",
                        Store.base64("{\"id\":9007199254740993,\"a\":[1.0,{}]}"),
                        "lease",
                        lease));
        open("keys/numbers");
        browser.see("\"id\": 9007199254740993");
        browser.click("YAML");
        browser.see("- 1.0");
        browser.click("Edit");
        browser.evaluate(
                "document.querySelector('textarea').setRangeText('7', 0, 0), document.querySelector('textarea').value"
                        + " = document.querySelector('textarea').value.slice(1).replace('1.0', '2.50')");
        browser.click("Save");
        browser.see("2.50");
        assertThat(store.get("numbers")).isEqualTo("{\"id\":9007199254740993,\"a\":[2.50,{}]}");
        assertThat(store.leaseOf("numbers")).isEqualTo(lease);
    }

    @Test
    void keysAndValuesMayBeAnyBytes() {
        String key = "\u0000\u00ff/\\x41";
        store.put(key, "\u0000\u0001\u00fe");
        open("keys");
        browser.click("\\x00\\xff/");
        browser.click("\\\\x41");
        browser.see("00 01 fe");
        browser.click("Edit");
        browser.fill("Value", "00 zz");
        browser.click("Save");
        browser.see("two hexadecimal digits");
        browser.fill("Value", "00 ff 0A");
        browser.click("Save");
        browser.see("Saved.");
        assertThat(store.get(key)).isEqualTo("\u0000\u00ff\n");
    }

    @Test
    void whatIsCreatedChangedAndDeletedStaysInTheHistory() {
        open("keys");
        browser.click("New");
        browser.fill("Key", "plan/today");
        browser.fill("Value", "one\ntwo");
        browser.click("Create");
        browser.await("location.hash === '#/keys/plan/today'");
        store.delete("plan/today");
        store.put("plan/today", "one\nthree");
        store.put("plan/today", "one\nfour");
        open("keys/plan/today");
        browser.click("History");
        browser.see("− three");
        browser.see("+ four");
        browser.click("Look for earlier values");
        browser.see("No older values remain.");
        assertThat(browser.evaluate(
                                "[...document.querySelectorAll('summary span:nth-child(2)')].map(one => one.innerText).join()")
                        .getAsString())
                .isEqualTo("version 2,created,deleted,created");
    }

    @Test
    void changesAppearAsTheyHappen() {
        store.put("live/a", "1");
        open("watch");
        browser.fill("Prefix", "live/");
        browser.press("Enter");
        browser.see("Waiting for changes");
        store.put("other", "x");
        store.put("live/a", "2");
        store.delete("live/a");
        browser.see("2 changes");
        assertThat(browser.text()).contains("put", "delete").doesNotContain("other");
        browser.click("Stop");
        browser.see("Stopped");
    }

    @Test
    void leasesShowTheirKeysAndEndWhenRevoked() {
        String lease = store.call("lease/grant", Map.of("TTL", 500)).get("ID").getAsString();
        store.call("kv/put", Map.of("key", Store.base64("worker/7"), "lease", lease));
        open("leases/" + Long.toHexString(Long.parseLong(lease)));
        browser.see("8 min");
        browser.see("worker/7");
        browser.click("Revoke");
        browser.see("Its key is deleted with it.");
        browser.click("Revoke");
        browser.see("Revoked.");
        assertThat(store.get("worker/7")).isNull();
    }

    @Test
    void markupInNamesKeysAndValuesStaysText() {
        store.put(MARKUP + "/" + MARKUP, MARKUP);
        store.call("auth/role/add", Map.of("name", MARKUP));
        store.call("auth/user/add", Map.of("name", MARKUP, "password", "x"));
        store.call("auth/user/grant", Map.of("user", MARKUP, "role", MARKUP));
        for (String page : List.of(
                "keys/" + MARKUP.replace("/", "%2F") + "/" + MARKUP.replace("/", "%2F"),
                "watch/" + MARKUP,
                "users/" + MARKUP,
                "cluster")) {
            open(page);
            browser.await(
                    "(document.querySelector('main').innerText + [...document.querySelectorAll('input')].map(one => one.value)).includes("
                            + Browser.JSON.toJson(page.equals("cluster") ? "<b>n1</b>" : MARKUP) + ")");
            assertThat(browser.evaluate("document.querySelectorAll('main img, main script, main b').length")
                            .getAsInt())
                    .as(page)
                    .isZero();
        }
        store.call("auth/user/delete", Map.of("name", MARKUP));
        store.call("auth/role/delete", Map.of("role", MARKUP));
    }

    @Test
    void theClusterShowsItselfAndAsksBeforeItChangesSomething() {
        open("cluster");
        browser.see("Leader");
        browser.see("single voting member");
        browser.see(store.call("maintenance/status", Map.of()).get("version").getAsString());
        browser.await("document.querySelectorAll('polyline').length > 0");
        browser.click("Defragment");
        browser.see("This returns unused space");
        browser.press("Escape");
        browser.await("!document.querySelector('dialog')");
    }

    @Test
    void afterTheLoginThereIsWhatTheRolesAllow() {
        store.put("team/a/plan", "for a");
        store.put("team/b/plan", "for b");
        store.call("auth/role/add", Map.of("name", "a"));
        store.call(
                "auth/role/grant",
                Map.of(
                        "name",
                        "a",
                        "perm",
                        Map.of(
                                "permType",
                                "READ",
                                "key",
                                Store.base64("team/a/"),
                                "range_end",
                                Store.base64("team/a0"))));
        for (String name : List.of("root", "ann")) {
            store.call("auth/user/add", Map.of("name", name, "password", "pw-" + name));
        }
        store.call("auth/role/add", Map.of("name", "root"));
        store.call("auth/user/grant", Map.of("user", "root", "role", "root"));
        store.call("auth/user/grant", Map.of("user", "ann", "role", "a"));
        store.call("auth/enable", Map.of());
        try {
            open("keys");
            logIn("ann", "wrong");
            browser.see("Authentication failed");
            logIn("ann", "pw-ann");
            browser.click("team/");
            browser.click("a/");
            browser.click("plan");
            browser.see("for a");
            assertThat(browser.text()).doesNotContain("b/");
            browser.click("Log out");
            logIn("root", "pw-root");
            browser.see("team/");
            browser.evaluate("location.hash = '#/users/team/a/plan'");
            browser.see("Who can read this key?");
            browser.see("ann");
            assertThat(browser.evaluate("document.querySelector('section table').innerText")
                            .getAsString())
                    .contains("ann", "read", "root");
            assertThat(browser.evaluate("JSON.stringify([localStorage, sessionStorage, document.cookie])")
                            .getAsString())
                    .isEqualTo("[{},{},\"\"]");
        } finally {
            String token = store.call("auth/authenticate", Map.of("name", "root", "password", "pw-root"))
                    .get("token")
                    .getAsString();
            new Store(server.clientEndpoint(), token).call("auth/disable", Map.of());
        }
    }

    private static void logIn(String name, String password) {
        browser.fill("Name", name);
        browser.fill("Password", password);
        browser.click("Log in");
    }

    @Test
    void aProxyMayPutItBelowAnyPathAndItFitsEveryScreen() throws Exception {
        store.put("wide/" + "long-name-".repeat(30), "x".repeat(5000));
        try (PrefixProxy proxy = new PrefixProxy("/kv", server.clientEndpoint())) {
            browser.open(proxy.address() + "/kv/ui");
            browser.click("wide/");
            browser.click("long-name-".repeat(30));
            browser.see("xxxx");
            for (int width : List.of(360, 1280, 1920)) {
                browser.resize(width, 900);
                for (String page : List.of("keys", "watch", "leases", "users", "cluster")) {
                    browser.evaluate("location.hash = '#/" + page + "'");
                    browser.await("document.querySelector('nav [aria-current]').hash === '#/" + page + "'");
                    assertThat(browser.evaluate("document.documentElement.scrollWidth")
                                    .getAsInt())
                            .as(page + " at " + width)
                            .isLessThanOrEqualTo(width);
                }
            }
        }
    }
}
