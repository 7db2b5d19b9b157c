package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.e2e.fixtures.PackedDirectory;
import io.kvorum.utl.OfflineProgram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code kvorumutl} reads what earlier builds have written where it is, and changes nothing. What it sees is what the member had.
 */
@Tag("slow")
final class OfflineViewTest {
    /** Those of the requests that were recorded. */
    private static final List<String> REVISIONS = List.of("60", "80", "160", "225");

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"083f581", "03758f01", "format-3", "2152e160", "value-files"})
    void aDirectoryIsReadWithoutAChange(String release) throws Exception {
        Path data = home.resolve("data");
        try (InputStream packed = OfflineViewTest.class.getResourceAsStream("/directories/" + release + ".zip")) {
            PackedDirectory.unpack(packed, data);
        }
        Map<String, String> before = digests(data);
        String content = run(home, "inspect", "data", "log", "rows", "members", "users", "leases");
        List<String> hashes = new ArrayList<>();
        for (String revision : REVISIONS) {
            hashes.add(run(home, "hashkv", "data", "--rev=" + revision).split(",")[0]);
        }
        assertThat(digests(data)).isEqualTo(before);

        assertThat(content).contains("entry: index ", "put: revision ", "deletion: revision ", "member: id ");
        assertThat(hashes).isEqualTo(recorded(release));
    }

    /** What that build's member answered. */
    private static List<String> recorded(String release) throws IOException {
        try (InputStream answers = OfflineViewTest.class.getResourceAsStream("/directories/" + release + ".answers")) {
            String all = new String(answers.readAllBytes(), StandardCharsets.UTF_8);
            return Pattern.compile("/hashkv .*\\n.*\"hash\":(\\d+)")
                    .matcher(all)
                    .results()
                    .map(answer -> answer.group(1))
                    .toList();
        }
    }

    /** Runs {@code kvorumutl} in {@code home}, and returns its output. */
    static String run(Path home, String... arguments) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        Output out = Output.standard(written);
        Invocation invocation = new Invocation(
                "kvorumutl",
                List.of(arguments),
                Map.of(),
                home,
                InputStream.nullInputStream(),
                out,
                Output.error(written, out),
                new NoProcess());
        int status = OfflineProgram.run(invocation);
        String text = written.toString(StandardCharsets.UTF_8);
        assertThat(status).as(text).isZero();
        return text;
    }

    private static Map<String, String> digests(Path directory) throws IOException, GeneralSecurityException {
        Map<String, String> digests = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.toList()) {
                byte[] content = Files.isRegularFile(path) ? Files.readAllBytes(path) : new byte[0];
                digests.put(
                        path.toString(),
                        HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(content)));
            }
        }
        return digests;
    }
}
