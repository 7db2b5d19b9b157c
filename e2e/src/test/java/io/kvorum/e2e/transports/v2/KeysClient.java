package io.kvorum.e2e.transports.v2;

import io.kvorum.e2e.fixtures.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;

/** A client of the v2 API that knows forms and nothing else. */
record KeysClient(String endpoint) {
    /** @param form {@code value=x&ttl=5} for instance */
    HttpResponse<String> put(String key, String form) {
        return send("PUT", key, form);
    }

    HttpResponse<String> post(String key, String form) {
        return send("POST", key, form);
    }

    /** @param id by which the server knows the request when it comes again */
    HttpResponse<String> postAgain(String key, String form, String id) {
        return Http.send(request("POST", key, form).header("Kvorum-Request-Id", id));
    }

    HttpResponse<String> delete(String keyAndQuery) {
        return send("DELETE", keyAndQuery, "");
    }

    HttpResponse<String> get(String keyAndQuery) {
        return send("GET", keyAndQuery, "");
    }

    HttpResponse<String> head(String keyAndQuery) {
        return send("HEAD", keyAndQuery, "");
    }

    private HttpResponse<String> send(String method, String keyAndQuery, String form) {
        return Http.send(request(method, keyAndQuery, form));
    }

    private HttpRequest.Builder request(String method, String keyAndQuery, String form) {
        return HttpRequest.newBuilder(URI.create(endpoint + "/v2/keys" + keyAndQuery))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, BodyPublishers.ofString(form));
    }

    static long index(HttpResponse<String> answer) {
        return answer.headers().firstValueAsLong("X-Etcd-Index").orElseThrow();
    }
}
