package io.kvorum.e2e.docs.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kvorum.e2e.fixtures.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What other programs do with the server while the console is open. Keys and values have one character for each byte. */
record Store(String endpoint, @Nullable String token) {
    Store(String endpoint) {
        this(endpoint, null);
    }

    JsonObject call(String path, Map<String, ?> request) {
        HttpRequest.Builder post = HttpRequest.newBuilder(URI.create(endpoint + "/v3/" + path))
                .POST(BodyPublishers.ofString(Browser.JSON.toJson(request)));
        if (token != null) {
            post.header("Authorization", token);
        }
        HttpResponse<String> answer = Http.send(post);
        if (answer.statusCode() != 200) {
            throw new IllegalStateException(path + ": " + answer.body());
        }
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    void put(String key, String value) {
        call("kv/put", Map.of("key", base64(key), "value", base64(value)));
    }

    long revision() {
        return call("kv/range", Map.of("key", base64("any")))
                .getAsJsonObject("header")
                .get("revision")
                .getAsLong();
    }

    /** Compacts the history up to the current revision. */
    void compact() {
        call("kv/compaction", Map.of("revision", revision(), "physical", true));
    }

    /** Grants a lease, and returns its ID. */
    String grant(int seconds) {
        return call("lease/grant", Map.of("TTL", seconds)).get("ID").getAsString();
    }

    void attach(String key, String lease) {
        call("kv/put", Map.of("key", base64(key), "lease", lease));
    }

    void delete(String key) {
        call("kv/deleterange", Map.of("key", base64(key)));
    }

    /** The value, or null if there is no such key. */
    @Nullable
    String get(String key) {
        JsonObject row = row(key);
        if (row == null) {
            return null;
        }
        JsonElement value = row.get("value");
        return value == null
                ? ""
                : new String(Base64.getDecoder().decode(value.getAsString()), StandardCharsets.ISO_8859_1);
    }

    /** The lease that a key goes with; null if it has none. */
    @Nullable
    String leaseOf(String key) {
        JsonObject row = row(key);
        return row == null || !row.has("lease") ? null : row.get("lease").getAsString();
    }

    /** The key as the gateway gives it, or null if there is none. */
    private @Nullable JsonObject row(String key) {
        JsonElement rows = call("kv/range", Map.of("key", base64(key))).get("kvs");
        return rows == null ? null : rows.getAsJsonArray().get(0).getAsJsonObject();
    }

    static String base64(String bytes) {
        return Base64.getEncoder().encodeToString(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }
}
