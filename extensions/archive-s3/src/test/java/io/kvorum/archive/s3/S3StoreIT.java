package io.kvorum.archive.s3;

import static io.kvorum.archive.s3.SeaweedFs.CREDENTIALS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.s3.FaultyProxy.Fault;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.archive.store.ObjectStore.Listed;
import io.kvorum.archive.store.ObjectStoreContract;
import io.kvorum.client.EtcdClient;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkClientException;

/** The store against a real S3 server: directly for the contract, and through a proxy for faults. */
final class S3StoreIT extends ObjectStoreContract {
    private static final int PAGE_OBJECTS = 10;
    private static final int PART_BYTES = 5 << 20;
    private static final byte[] THREE_PARTS = new byte[2 * PART_BYTES + 1];
    private static final byte[] SMALL = {1, 2, 3};
    private static final Fault THROTTLE = exchange -> exchange.respond(503, "<Error><Code>SlowDown</Code></Error>");
    private static final Fault DISCONNECT = exchange -> exchange.in().read();

    private static SeaweedFs server;

    private FaultyProxy proxy;
    private String url;
    private ObjectStore proxied;

    @BeforeAll
    static void startServer(@TempDir Path directory) throws IOException {
        new Random(1).nextBytes(THREE_PARTS);
        server = new SeaweedFs(directory);
    }

    @AfterAll
    static void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void startProxy() throws IOException {
        proxy = new FaultyProxy(server.port());
        url = SeaweedFs.newUrl(proxy.port()) + "&part-mib=5";
        proxied = open(url, CREDENTIALS);
    }

    @AfterEach
    void stopProxy() throws IOException {
        proxied.close();
        proxy.close();
    }

    @Override
    protected ObjectStore newStore() {
        return open(SeaweedFs.newUrl(server.port()), CREDENTIALS);
    }

    private static ObjectStore open(String url, AwsCredentials credentials) {
        return new S3Store(SeaweedFs.bucket(url, credentials), PAGE_OBJECTS);
    }

    private static byte[] read(ObjectStore store) throws IOException {
        try (InputStream in = store.get("a/1")) {
            return in.readAllBytes();
        }
    }

    @Test
    void aPageTakesOneRequestAndAnEmptyPageDoesNotEndTheListing() throws IOException {
        for (int i = 10; i < 22; i++) {
            proxied.put("a/" + i, out -> {});
        }
        assertThat(proxied.listPage("a/", "")).hasSize(PAGE_OBJECTS);
        assertThat(proxy.requests("list-type")).hasSize(1);

        proxy.inject("list-type", 1, exchange -> {
            String page = new String(exchange.forward(new byte[0]), ISO_8859_1);
            String token = page.replaceFirst("(?s).*(<NextContinuationToken>.*</NextContinuationToken>).*", "$1");
            exchange.respond(200, "<ListBucketResult><IsTruncated>true</IsTruncated>" + token + "</ListBucketResult>");
        });
        assertThat(proxied.listPage("a/", "")).map(Listed::name).containsExactly("a/20", "a/21");
    }

    @Test
    void throttledRequestsAreRetried() throws IOException {
        proxy.inject("^PUT", 1, THROTTLE);
        proxy.inject("list-type", 1, THROTTLE);
        proxied.put("a/1", out -> out.write(SMALL));
        assertThat(proxied.listPage("a/", "")).containsExactly(new Listed("a/1", SMALL.length));
        assertThat(proxy.requests("")).hasSize(4);
    }

    @Test
    void onlyTheFailedPartIsSentAgain() throws IOException {
        proxy.inject("partNumber=2", 1, DISCONNECT);
        proxy.inject("partNumber=3", 1, exchange -> exchange.forward(exchange.body())); // The response is lost
        proxied.put("a/1", out -> {
            out.write(THREE_PARTS);
            assertThat(proxy.requests("partNumber=1"))
                    .as("sent before the content ends")
                    .hasSize(1);
        });
        assertThat(proxy.requests("partNumber=")).hasSize(5);
        assertThat(read(proxied)).isEqualTo(THREE_PARTS);
    }

    @Test
    void anUploadThatKeepsFailingIsAborted() throws IOException {
        proxy.inject("partNumber=2", Bucket.ATTEMPTS, DISCONNECT);
        assertThatThrownBy(() -> proxied.put("a/1", out -> out.write(THREE_PARTS)))
                .isInstanceOf(IOException.class)
                .hasMessageMatching("cannot write s3://backups/.*/a/1: .*check the endpoint and the network");
        assertThat(server.openUploads(url)).isEmpty();
        assertThat(proxied.list("a/", "")).isEmpty();
    }

    @Test
    void anUploadIsAbortedIfItsThreadIsInterrupted() throws IOException {
        assertThatThrownBy(() -> proxied.put("a/1", out -> {
                    out.write(THREE_PARTS);
                    assertThat(server.openUploads(url)).hasSize(1);
                    Thread.currentThread().interrupt();
                }))
                .hasMessageEndingWith("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(server.openUploads(url)).isEmpty();
    }

    @Test
    void stalledRequestsTimeOutAndAreRetried() throws IOException {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        proxy.inject("partNumber=1", 1, exchange -> finished.join());
        proxy.inject("^GET", 1, exchange -> finished.join());
        try (ObjectStore store = open(url + "&timeout-seconds=1", CREDENTIALS)) {
            store.put("a/1", out -> out.write(THREE_PARTS));
            assertThat(read(store)).isEqualTo(THREE_PARTS);
        } finally {
            finished.complete(null);
        }
    }

    @Test
    void aBrokenDownloadResumesUnlessTheObjectWasReplaced() throws IOException {
        Fault cut = exchange -> {
            byte[] response = exchange.forward(new byte[0]);
            exchange.out().write(response, 0, response.length - 1);
        };
        proxied.put("a/1", out -> out.write(SMALL));
        proxy.inject("^GET", 3, cut);
        assertThat(read(proxied)).isEqualTo(SMALL);
        assertThat(proxy.requests("bytes=2-")).hasSize(3);

        proxy.inject("^GET", Bucket.ATTEMPTS, cut);
        assertThatThrownBy(() -> read(proxied)).hasMessageContaining("/a/1 after byte 2");

        proxy.inject("^GET", 1, cut);
        try (InputStream in = proxied.get("a/1")) {
            proxied.put("a/1", out -> out.write(new byte[SMALL.length]));
            assertThatThrownBy(in::readAllBytes).hasMessageContaining("the object was replaced");
        }
    }

    /** At a distance, a request for a further page would always find a new segment. */
    @Test
    void aListingEndsWithTheLastPage() throws IOException {
        for (int i = 0; i <= PAGE_OBJECTS; i++) {
            proxied.put("a/" + i, out -> out.write(SMALL));
        }
        assertThat(proxied.list("a/", "")).hasSize(PAGE_OBJECTS + 1);
        assertThat(proxy.requests("list-type=2")).hasSize(2);
    }

    @Test
    void wrongCredentialsAreReportedWithoutRetries() {
        for (AwsCredentials wrong : List.of(
                AwsBasicCredentials.create(CREDENTIALS.accessKeyId(), "wrong"),
                AwsBasicCredentials.create("wrong", CREDENTIALS.secretAccessKey()))) {
            try (ObjectStore store = open(url, wrong)) {
                assertThatThrownBy(() -> store.put("a/1", out -> out.write(SMALL)))
                        .hasMessageMatching("cannot write s3://backups/.*/a/1: HTTP 403 \\w+; check the credentials");
            }
        }
        assertThat(proxy.requests("")).hasSize(2);
    }

    @Test
    void errorsDoNotQuoteCredentials() {
        proxy.inject(
                "",
                1,
                exchange -> exchange.respond(
                        400, "<Error><Code>InvalidToken</Code><Message>hunter2 is invalid</Message></Error>"));
        // The JDK rejects the second token, and quotes it.
        for (String token : List.of("hunter2", "hunter2\nhunter2")) {
            assertFailsWithoutSecret(open(url, AwsSessionCredentials.create("id", "secret", token)));
        }
        assertFailsWithoutSecret(new S3Store(
                new Bucket(S3Location.parse(URI.create(url)), () -> {
                    throw SdkClientException.create("cannot parse hunter2");
                }),
                PAGE_OBJECTS));
    }

    private static void assertFailsWithoutSecret(ObjectStore store) {
        try (store) {
            assertThatThrownBy(() -> store.list("a/", ""))
                    .hasMessageContaining("credentials")
                    .hasMessageNotContaining("hunter2")
                    .hasNoCause();
        }
    }

    @Test
    void aMissingBucketIsNotMistakenForAMissingObject() {
        try (ObjectStore store = open(url.replace(SeaweedFs.BUCKET, "missing"), CREDENTIALS)) {
            assertThatThrownBy(() -> store.list("a/", "")).hasMessageContaining("NoSuchBucket; create the bucket");
            assertThatThrownBy(() -> read(store))
                    .isNotInstanceOf(NoSuchFileException.class)
                    .hasMessageContaining("NoSuchBucket");
        }
    }

    @Test
    void aPackagedServerWritesAnArchiveThatKvorumutlRestores(@TempDir Path directory) throws IOException {
        Installation installation = new Installation(directory);
        String archive = SeaweedFs.newUrl(server.port());
        String endpoint = "http://127.0.0.1:" + FreePorts.next();
        try (ChildProcess member = installation.start(
                        "kvorum",
                        "--archive=" + archive,
                        "--log-level=debug",
                        "--listen-client-urls=" + endpoint,
                        "--advertise-client-urls=" + endpoint,
                        "--listen-peer-urls=http://127.0.0.1:0");
                EtcdClient client = EtcdClient.of(endpoint)) {
            awaitLog(member, "serving client traffic");
            awaitLog(member, "starting timeline");
            client.put("kept", "yes");
            assertThat(member.stop()).as(member::log).isIn(0, 143);
            assertThat(member.log()).doesNotContain(CREDENTIALS.accessKeyId(), CREDENTIALS.secretAccessKey());
        }
        try (ChildProcess tool =
                installation.start("kvorumutl", "archive", "restore", archive, "--data-dir=restored")) {
            assertThat(tool.exitStatus()).as(tool::log).isZero();
            assertThat(tool.log()).as("no debug messages before the result").startsWith("restored revision 2 ");
        }
        try (Kvorum restored = Kvorum.embedded()
                        .dataDirectory(directory.resolve("restored"))
                        .port(0)
                        .start();
                EtcdClient client = EtcdClient.of(restored.clientEndpoint())) {
            assertThat(client.get("kept")).contains("yes");
        }
    }

    private static void awaitLog(ChildProcess process, String text) {
        Await.until(process::log, () -> {
            assertThat(process.isAlive()).as(process::log).isTrue();
            return process.log().contains(text);
        });
    }
}
