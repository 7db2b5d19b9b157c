package io.kvorum.archive.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.archive.store.ObjectStore.Listed;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** A loopback server sends scripted responses, and repeats the last one. The credentials are fixed, so no other address is used. */
@Tag("slow")
final class IncompleteResponsesTest {
    private static final String ERROR = "<Error><Code>AccessDenied</Code></Error>";
    private static final String MORE = "<IsTruncated>true</IsTruncated>";
    private static final String END = "<IsTruncated>false</IsTruncated>";
    private static final String TOKEN = "<NextContinuationToken>t</NextContinuationToken>";
    private static final String STARTED =
            "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>";
    private static final String[] TAG = {"ETag", "\"1\""};

    private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            requests.add(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getQuery());
            (script.size() > 1 ? script.remove() : script.element()).handle(exchange);
            exchange.close();
        });
        server.start();
        URI url = URI.create("s3://backups?region=eu-west-1&part-mib=5&endpoint=http://127.0.0.1:"
                + server.getAddress().getPort());
        store = new S3Store(new Bucket(S3Location.parse(url), () -> AwsBasicCredentials.create("id", "secret")), 2);
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    private void respond(HttpHandler... responses) {
        script.clear();
        script.addAll(List.of(responses));
    }

    private static HttpHandler response(int status, String body, String... headers) {
        return exchange -> send(exchange, status, body.isEmpty() ? -1 : body.length(), body, headers);
    }

    private static HttpHandler withoutLength(String body, String... headers) {
        return exchange -> send(exchange, 200, 0, body, headers);
    }

    private static void send(HttpExchange exchange, int status, int length, String body, String... headers)
            throws IOException {
        for (int i = 0; i < headers.length; i += 2) {
            exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
        }
        exchange.sendResponseHeaders(status, length);
        if (!body.isEmpty()) {
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.getResponseBody().flush();
        }
    }

    /** Every object has six bytes. */
    private static HttpHandler page(String elements, String... keys) {
        StringBuilder xml = new StringBuilder("<ListBucketResult>" + elements);
        for (String key : keys) {
            xml.append("<Contents><Key>").append(key).append("</Key><Size>6</Size></Contents>");
        }
        return response(200, xml + "</ListBucketResult>");
    }

    private String read() throws IOException {
        try (InputStream in = store.get("a/1")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private void putTwoParts() throws IOException {
        store.put("a/1", out -> out.write(new byte[(5 << 20) + 1]));
    }

    @ParameterizedTest
    @ValueSource(strings = {MORE, MORE + "<NextContinuationToken/>", ""})
    void aListingWithoutATokenContinuesAfterItsLastKey(String elements) throws IOException {
        respond(page(elements, "a/1", "a/2"), page(END, "a/3"));

        assertThat(store.list("a/", "")).map(Listed::name).containsExactly("a/1", "a/2", "a/3");
        assertThat(requests).hasSize(2).last().asString().contains("start-after=a/2");
    }

    @Test
    void aListingThatMakesNoProgressFails() {
        for (HttpHandler page : List.of(page(MORE), page(MORE, "a/1"), page(MORE + TOKEN, "a/1"))) {
            respond(page);
            assertThatIOException().isThrownBy(() -> store.list("a/", "")).withMessageContaining("incomplete");
            assertThatIOException().isThrownBy(() -> store.listPage("a/", "a/1"));
        }
    }

    @Test
    void anEmptyListingIsComplete() throws IOException {
        respond(page(END));
        assertThat(store.list("a/", "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ERROR, "<html>Welcome</html>", "<ListBucketResult>" + END + "<Contents>"})
    void status200AloneIsNoSuccess(String body) {
        HttpHandler bare = response(200, body);
        respond(bare);
        assertThatIOException().as("list").isThrownBy(() -> store.list("a/", ""));
        assertThatIOException().as("put").isThrownBy(() -> store.put("a/1", out -> out.write(1)));
        assertThatIOException().as("start of an upload").isThrownBy(this::putTwoParts);
        respond(response(200, STARTED), bare);
        assertThatIOException().as("part").isThrownBy(this::putTwoParts);
        respond(response(200, STARTED), response(200, "", TAG), response(200, "", TAG), bare);
        assertThatIOException().as("end of an upload").isThrownBy(this::putTwoParts);
        assertThat(requests).last().isEqualTo("DELETE uploadId=u");
        for (HttpHandler download : List.of(bare, withoutLength(body))) {
            respond(download, page(END, "a/1"));
            assertThatIOException().as("get").isThrownBy(this::read);
        }
    }

    /** Ceph 17.2 and 18.2.0 send an empty ETag. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<Location>s3/backups/a/1</Location><Bucket>backups</Bucket><Key>a/1</Key><ETag></ETag>",
                "<Key>a%2F1</Key>",
                "<Location>s3/backups/a/1</Location>",
                "<ETag>1-2</ETag>"
            })
    void anUploadIsCompleteIfTheResponseDescribesTheObject(String elements) throws IOException {
        respondToCompletion("<CompleteMultipartUploadResult>" + elements + "</CompleteMultipartUploadResult>");
        putTwoParts();

        assertThat(requests).last().isEqualTo("POST uploadId=u");
    }

    /** S3 sends the status before it knows the result, and some errors name the key too. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<Error><Code>InvalidPart</Code><Key>a/1</Key><ETag>1</ETag></Error>",
                "<CompleteMultipartUploadResult><Key/><ETag/></CompleteMultipartUploadResult>",
                "<CompleteMultipartUploadResult><Key>a/1</Key>"
            })
    void anUploadIsAbortedIfItsCompletionFailsAfterTheStatus(String body) {
        respondToCompletion(body);

        assertThatIOException().isThrownBy(this::putTwoParts);
        assertThat(requests).last().isEqualTo("DELETE uploadId=u");
    }

    private void respondToCompletion(String body) {
        respond(response(200, STARTED), response(200, "", TAG), response(200, "", TAG), response(200, body));
    }

    @Test
    void aDeletionFailsIfItsResponseHasABody() throws IOException {
        for (HttpHandler refusal : List.of(response(200, ERROR), withoutLength(ERROR))) {
            respond(refusal);
            assertThatIOException().isThrownBy(() -> store.deleteAll(List.of("a/1", "a/2")));
        }
        for (int status : new int[] {200, 204}) {
            respond(response(status, ""));
            store.deleteAll(List.of("a/1", "a/2"));
        }
    }

    @Test
    void aDownloadWithoutALengthOrATagIsRead() throws IOException {
        for (HttpHandler download : List.of(withoutLength("abcdef", TAG), response(200, "abcdef"))) {
            respond(download, page(END, "a/1"));
            assertThat(read()).isEqualTo("abcdef");
        }
    }

    @Test
    void aDownloadWithoutALengthResumesIfItEndsEarly() throws IOException {
        respond(withoutLength("abcd", TAG), page(END, "a/1"), response(206, "ef", "Content-Range", "bytes 4-5/6"));
        assertThat(read()).isEqualTo("abcdef");
    }

    @Test
    void aDownloadFailsIfTheServerSendsAnotherRange() {
        respond(exchange -> send(exchange, 200, 6, "abcd", TAG), response(200, "abcdef", TAG));
        assertThatIOException().isThrownBy(this::read).withMessageContaining("incomplete");

        respond(response(206, "abcd", "ETag", "\"1\"", "Content-Range", "bytes 0-3/6"), page(END, "a/1"));
        assertThatIOException().isThrownBy(this::read).withMessageContaining("incomplete");
    }
}
