package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.essential.RandomKeyRequests.Request;
import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.testing.Await;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same requests for keys to this server and to the machine's etcd: status, index and body of each answer agree. */
final class KeysOracleIT {
    private static final int REQUESTS = Integer.getInteger("kvorum.oracle.requests", 800);
    private static final long SEED = Long.getLong("kvorum.oracle.seed", 20_261_218);

    @TempDir
    static Path directory;

    @Test
    void v32v36v37v38v57v72v83v87v115v116v117_anyMixOfRequestsIsAnsweredAlike() {
        Path program = Programs.require("etcd");
        try (RealEtcd etcd = RealEtcd.start(program, directory, "--enable-v2=true");
                EmbeddedServers servers = new EmbeddedServers()) {
            String there = etcd.endpoint();
            String here = servers.inMemory("enable-v2", "true").clientEndpoint();
            Request root = new Request("GET", "/v2/keys", "");
            Await.until(() -> "the last step of etcd's start", () -> index(send(there, root)) == 3);
            RandomKeyRequests requests = new RandomKeyRequests(SEED);
            for (int i = 0; i < REQUESTS; i++) {
                Request request = requests.next();
                HttpResponse<String> expected = send(there, request);
                assertThat(comparable(send(here, request)))
                        .as("request %d of seed %d: %s", i, SEED, request)
                        .isEqualTo(comparable(expected));
                requests.seen(index(expected));
            }
        }
    }

    private static HttpResponse<String> send(String endpoint, Request request) {
        return Http.send(HttpRequest.newBuilder(URI.create(endpoint + request.path()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(request.method(), BodyPublishers.ofString(request.form())));
    }

    private static long index(HttpResponse<String> answer) {
        return answer.headers().firstValueAsLong("X-Etcd-Index").orElse(0);
    }

    /** Lifetimes are days; a second may pass between the two. */
    private static String comparable(HttpResponse<String> answer) {
        return answer.statusCode() + " " + index(answer) + " "
                + answer.body()
                        .replaceAll("\"expiration\":\"[^\"]*\"", "\"expiration\":*")
                        .replaceAll("\"ttl\":\\d+", "\"ttl\":*");
    }
}
