package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.spi.interceptor.KeyAccess;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A v2 call on a directory reaches the keys below it, so an interceptor that protects those keys must see them. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class V2DirectoriesTest {
    private final Guard guard = new Guard();
    private Kvorum server;
    private int paths;

    @BeforeAll
    void start() {
        server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(guard)
                .setting("interceptors", "guard")
                .setting("enable-v2", "true")
                .start();
        for (String file : List.of("/a/frozen/key", "/a/frozen-not/key", "/file")) {
            assertThat(status("PUT", file + "?value=x")).isEqualTo(201);
        }
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "PUT, /a/frozen?dir=true&prevExist=true&ttl=3600, 401",
        "PUT, /a/frozen?prevExist=true&ttl=3600, 401",
        "PUT, /a/frozen?prevExist=true&refresh=true&ttl=3600, 401",
        "PUT, /a/frozen?dir=true&prevExist=true, 401",
        "PUT, /a?prevExist=true&ttl=3600, 401",
        "PUT, /b/frozen?dir=true&ttl=3600, 401",
        "PUT, /b?dir=true&prevExist=false&ttl=3600, 401",
        "DELETE, /a?recursive=true, 401",
        "GET, /a/frozen, 401",
        "GET, /a/frozen?quorum=true, 401",
        "PUT, /a/frozen-not?dir=true&prevExist=true&ttl=3600, 200",
        "GET, /a/frozen-not, 200",
        "POST, /a?dir=true&ttl=3600, 201",
        "PUT, /c/frozen?dir=true, 201"
    })
    void protectedKeysCannotBeReachedThroughADirectoryAboveThem(String method, String path, int status) {
        guard.refused = access -> Stream.of("/a/frozen/", "/b/frozen/", "/c/frozen/")
                .anyMatch(prefix -> access.overlaps(ByteString.copyFromUtf8(prefix)));

        assertThat(status(method, path)).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "PUT, /file?prevExist=true&refresh=true&ttl=3600, 200",
        "PUT, /expired?prevExist=true&refresh=true&ttl=3600, 404",
        "PUT, /expired?prevExist=true&ttl=3600, 404",
        "GET, /file, 200",
        "GET, /missing, 404"
    })
    void aCallOnAFileIsNoRange(String method, String path, int status) {
        guard.refused = KeyAccess::isRange;

        assertThat(status(method, path)).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&refresh=true"})
    void anUpdateOfAMissingKeyCountsAsAFailedUpdate(String option) {
        guard.refused = KeyAccess::isRange;
        long before = count("updateFail");

        assertThat(status("PUT", "/expired?prevExist=true&ttl=3600" + option)).isEqualTo(404);

        assertThat(count("updateFail")).isEqualTo(before + 1);
        assertThat(count("compareAndSwapFail")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"'', value=x", "&refresh=true, value=x", "'', dir=true", "&refresh=true, dir=true"})
    void aRetriedUpdateOfAMissingKeyLeavesWhatAnotherClientHasCreatedSince(String option, String creation) {
        guard.refused = access -> false;
        String path = "/retried-" + ++paths;
        String update = path + "?prevExist=true&ttl=3600" + option;
        String first = withRequestId(update);
        assertThat(first).contains("Key not found");
        assertThat(status("PUT", path + "?" + creation)).isEqualTo(201);
        String created = send(request("GET", path));

        assertThat(withRequestId(update)).isEqualTo(first);

        assertThat(send(request("GET", path))).isEqualTo(created);
    }

    @ParameterizedTest
    @CsvSource({"'', value=x", "&refresh=true, value=x", "'', dir=true", "&refresh=true, dir=true"})
    void aRetriedUpdateGetsItsFirstResponseAfterTheKeyIsGone(String option, String creation) {
        guard.refused = access -> false;
        String path = "/retried-" + ++paths;
        String update = path + "?prevExist=true&ttl=3600" + option;
        assertThat(status("PUT", path + "?" + creation)).isEqualTo(201);
        long updates = count("updateSuccess");
        String first = withRequestId(update);
        assertThat(first).contains("\"action\":\"update\"", "\"ttl\":3600");
        assertThat(withRequestId(update)).isEqualTo(first);
        assertThat(status("DELETE", path + "?dir=true")).isEqualTo(200);

        assertThat(withRequestId(update)).isEqualTo(first);

        assertThat(count("updateSuccess")).isEqualTo(updates + 1);
        assertThat(count("compareAndSwapFail")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"/file, prevNode", "/expired, Key not found", "/a/frozen, '\"errorCode\":110'"})
    void aRequestIdDoesNotChangeWhatCountsAsARange(String path, String response) {
        guard.refused = KeyAccess::isRange;

        assertThat(withRequestId(path + "?prevExist=true&refresh=true&ttl=3600"))
                .contains(response);
    }

    private String withRequestId(String put) {
        return send(request("PUT", put).header("Kvorum-Request-Id", "retried"));
    }

    private static String send(HttpRequest.Builder request) {
        return Http.send(request).body();
    }

    private long count(String name) {
        String counts = Http.send(HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v2/stats/store")))
                .body();
        return Long.parseLong(counts.replaceAll("(?s).*\"" + name + "\":(\\d+).*", "$1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "DELETE"})
    void aRecursiveCallNamesItsOwnPathToo(String method) {
        guard.refused = access -> access.key().toStringUtf8().equals("/file");

        assertThat(status(method, "/file?recursive=true")).isEqualTo(401);
    }

    private int status(String method, String path) {
        return Http.send(request(method, path)).statusCode();
    }

    private HttpRequest.Builder request(String method, String path) {
        return HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v2/keys" + path))
                .method(method, HttpRequest.BodyPublishers.noBody());
    }

    private static final class Guard implements KvorumPlugin, InterceptorFactory, Interceptor {
        private volatile Predicate<KeyAccess> refused = access -> false;

        @Override
        public String name() {
            return "guard";
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<InterceptorFactory> interceptorFactories() {
            return List.of(this);
        }

        @Override
        public Interceptor create(Config config, InterceptorContext context) {
            return this;
        }

        @Override
        public void intercept(Call call) {
            if (call.keys().stream().anyMatch(refused)) {
                call.refuse(ErrorCode.PERMISSION_DENIED.exception());
            } else {
                call.proceed();
            }
        }
    }
}
