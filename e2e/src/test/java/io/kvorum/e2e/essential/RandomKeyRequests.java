package io.kvorum.e2e.essential;

import java.util.List;
import java.util.Random;

/** Any mix of requests for keys, most of them with a sense. */
final class RandomKeyRequests {
    private static final List<String> KEYS =
            List.of("/a", "/a/b", "/a/b/c", "/a/_h", "/a/_h/x", "/b", "/b/c", "/c/d/e", "/", "", "/a/", "/c%20d");
    private static final List<String> VALUES = List.of("", "1", "2", "%3Cb%3E", "%E2%82%AC");
    private static final List<String> FLAGS = List.of("true", "true", "false", "1", "maybe", "");

    private final Random random;
    private long index = 4;

    RandomKeyRequests(long seed) {
        random = new Random(seed);
    }

    /** A request: method, path with query, and a form for the body. */
    record Request(String method, String path, String form) {}

    /** The index that the last answer told; later requests may name it. */
    void seen(long newIndex) {
        index = Math.max(index, newIndex);
    }

    Request next() {
        String method = any(List.of("GET", "GET", "PUT", "PUT", "PUT", "PUT", "POST", "DELETE", "DELETE"));
        StringBuilder query = new StringBuilder();
        maybe(query, 3, "recursive", any(FLAGS));
        maybe(query, 4, "dir", any(FLAGS));
        maybe(query, 6, "prevValue", any(VALUES));
        maybe(query, 6, "prevIndex", Long.toString(index - random.nextInt(8)));
        maybe(query, 12, "noValueOnSuccess", any(FLAGS));
        if (method.equals("GET")) {
            query.append("sorted=true&");
        }
        StringBuilder form = new StringBuilder();
        maybe(form, 2, "value", any(VALUES));
        maybe(form, 5, "prevExist", any(FLAGS));
        maybe(form, 6, "ttl", any(List.of("", "900000", "x", "99999999999")));
        maybe(form, 8, "refresh", any(FLAGS));
        return new Request(method, "/v2/keys" + any(KEYS) + "?" + query, form.toString());
    }

    private void maybe(StringBuilder parameters, int oneOf, String name, String value) {
        if (random.nextInt(oneOf) == 0) {
            parameters.append(name).append('=').append(value).append('&');
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
