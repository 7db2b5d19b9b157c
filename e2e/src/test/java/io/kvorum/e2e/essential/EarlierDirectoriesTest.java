package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PackedDirectory;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every build opens what earlier ones have written, whole: it gives the answers that these gave. The test data are named after the
 * commit whose build made them, and are never changed; {@code README.md} beside them says how they were made.
 */
@Tag("slow")
final class EarlierDirectoriesTest {
    /** Differs from start to start. */
    private static final Pattern PASSING = Pattern.compile("\"(raft_term|TTL)\":\"\\d+\"");

    /** It publishes what it is told at each start. */
    private static final String ADVERTISED = "http://127.0.0.1:21102";

    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "083f581",
                "03758f01",
                "format-3",
                "2152e160",
                "value-files",
                "acb1cefb",
                "f8c6e45b",
                "4a5727c9",
                "243811e5",
                "243811e5-v2"
            })
    void itIsOpenedWhole(String release) throws IOException {
        try (InputStream packed = resource(release + ".zip")) {
            PackedDirectory.unpack(packed, home.resolve("data"));
        }
        List<String> lines;
        try (InputStream answers = resource(release + ".answers")) {
            lines = new String(answers.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        for (int start = 1; start <= 2; start++) {
            try (Kvorum member = Kvorum.embedded()
                    .dataDirectory(home.resolve("data"))
                    .setting("name", "n2")
                    .port(0)
                    .setting("advertise-client-urls", ADVERTISED)
                    .setting("enable-v2", "true")
                    .start()) {
                compare(member.clientEndpoint(), lines.iterator(), "start " + start);
            }
        }
        assertThat(Files.readString(home.resolve("data/kvorum.identity"))).startsWith("format=3\nat-top=\n");
    }

    /** Without its origin, a restored member would be refused by its peers. */
    @Test
    void aRestoredDirectoryIsOpenedWholeAndKeepsItsOrigin() throws IOException {
        itIsOpenedWhole("8c42c893");
        assertThat(OfflineViewTest.run(home, "inspect", "data", "members")).contains("origin: fingerprint f329efa3");
    }

    /** Requests and answers take turns. */
    private static void compare(String endpoint, Iterator<String> lines, String description) {
        String token = tokenOf(endpoint);
        while (lines.hasNext()) {
            String request = lines.next();
            assertThat(lasting(ask(endpoint, request, token)))
                    .as("%s: %s", description, request)
                    .isEqualTo(lasting(lines.next()));
        }
    }

    private static String ask(String endpoint, String request, String token) {
        String[] words = request.split(" ", 2);
        HttpRequest.Builder call = HttpRequest.newBuilder(URI.create(endpoint + words[0]));
        if (!token.isEmpty()) {
            String basic = Base64.getEncoder().encodeToString("root:secret".getBytes(StandardCharsets.UTF_8));
            call.header("Authorization", request.startsWith("/v2/") ? "Basic " + basic : token);
        }
        if (words.length == 2) {
            call.POST(BodyPublishers.ofString(words[1]));
        }
        return Http.send(call).body().strip();
    }

    /** For root, if there are users. */
    private static String tokenOf(String endpoint) {
        Matcher token =
                TOKEN.matcher(ask(endpoint, "/v3/auth/authenticate {\"name\":\"root\",\"password\":\"secret\"}", ""));
        return token.find() ? token.group(1) : "";
    }

    private static String lasting(String answer) {
        return PASSING.matcher(answer).replaceAll("");
    }

    private static InputStream resource(String name) {
        return EarlierDirectoriesTest.class.getResourceAsStream("/directories/" + name);
    }
}
