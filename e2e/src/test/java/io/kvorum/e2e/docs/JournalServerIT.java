package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.examples.journal.JournalPlugin;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose consensus keeps its log itself, in the directory that it is lent. */
final class JournalServerIT {
    @TempDir
    Path directory;

    /** The storage forgets: whatever is there after the restart comes from the algorithm's own log. */
    @Test
    void aStorageThatForgotGetsEverythingFromTheAlgorithmsOwnLog() throws Exception {
        assertValueOutlivesRestart("memory");
        Path own = directory.resolve("data/member/consensus");
        assertThat(own.resolve("entries")).isNotEmptyFile();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(own)))
                .isEqualTo("rwx------");
    }

    @Test
    void aStorageThatRemembersGetsWhatItMisses() throws Exception {
        assertValueOutlivesRestart("whole-file");
    }

    private void assertValueOutlivesRestart(String storage) throws Exception {
        Kvorum.Builder builder = Kvorum.embedded()
                .plugin(new JournalPlugin())
                .plugin(new WholeFilePlugin())
                .dataDirectory(directory.resolve("data"))
                .setting("consensus", "own-log")
                .setting("storage", storage)
                .port(0);
        try (Kvorum server = builder.start()) {
            post(server, "put", "{\"key\": \"Zm9v\", \"value\": \"YmFy\"}");
        }
        try (Kvorum server = builder.start()) {
            assertThat(post(server, "range", "{\"key\": \"Zm9v\"}")).contains("\"value\":\"YmFy\"");
            assertThat(post(server, "put", "{\"key\": \"Zm9v\", \"value\": \"YmF6\"}"))
                    .contains("\"revision\":\"3\"");
        }
    }

    private static String post(Kvorum server, String call, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v3/kv/" + call))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}
