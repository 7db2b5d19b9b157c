package io.kvorum.benchmarks.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kvorum.benchmarks.load.Workload;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.LongFunction;

/**
 * Requests of one kind.
 *
 * @param first what is sent before all others, so that they find something
 * @param of the n-th request
 */
public record HttpRequests(List<byte[]> first, LongFunction<byte[]> of) {
    static final String SINGLE_KEY = "single-key";

    private static final String JSON = "application/json";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int VALUES = 512;

    /** Puts through the JSON gateway, spread over keys of 8 characters. */
    public static HttpRequests gatewayPuts(long keys) {
        String[] values = values();
        return new HttpRequests(List.of(), n -> gatewayPut(key(n, keys), values[(int) (n % VALUES)]));
    }

    /** Reads of one key through the JSON gateway. */
    public static HttpRequests gatewayRanges() {
        byte[] request = request("POST", "/v3/kv/range", JSON, "{\"key\":\"" + base64(SINGLE_KEY) + "\"}");
        return new HttpRequests(List.of(gatewayPut(SINGLE_KEY, values()[0])), n -> request);
    }

    /** Sets of keys in one directory of the v2 API. */
    public static HttpRequests v2Sets(long keys) {
        String[] values = values();
        return new HttpRequests(List.of(), n -> v2Set("measured/" + key(n, keys), values[(int) (n % VALUES)]));
    }

    /** Gets of one key by the v2 API. */
    public static HttpRequests v2Gets() {
        byte[] request = request("GET", "/v2/keys/" + SINGLE_KEY, null, "");
        return new HttpRequests(List.of(v2Set(SINGLE_KEY, values()[0])), n -> request);
    }

    static byte[] gatewayPut(String key, String value) {
        return request(
                "POST", "/v3/kv/put", JSON, "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}");
    }

    static byte[] v2Set(String key, String value) {
        return request("PUT", "/v2/keys/" + key, FORM, "value=" + value);
    }

    private static byte[] request(String method, String path, String contentType, String body) {
        String content = contentType == null
                ? ""
                : "Content-Type: " + contentType + "\r\nContent-Length: " + body.length() + "\r\n";
        return (method + " " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + content + "\r\n" + body)
                .getBytes(ISO_8859_1);
    }

    private static String key(long n, long keys) {
        return Long.toString(100_000_000_000L + Workload.mix(n) % keys).substring(4);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
    }

    /** Letters, which both APIs take as they are. */
    private static String[] values() {
        Random random = new Random(42);
        String[] values = new String[VALUES];
        for (int i = 0; i < VALUES; i++) {
            StringBuilder value = new StringBuilder();
            random.ints(Workload.VALUE_BYTES, 'a', 'z' + 1).forEach(letter -> value.append((char) letter));
            values[i] = value.toString();
        }
        return values;
    }
}
