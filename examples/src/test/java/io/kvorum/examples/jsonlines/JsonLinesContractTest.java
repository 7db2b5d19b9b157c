package io.kvorum.examples.jsonlines;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.tck.export.ChangeFeedContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

final class JsonLinesContractTest extends ChangeFeedContract {
    private static final Pattern CHANGE = Pattern.compile("\"key\":\"(.*)\",\"value\":\"(.*)\"");
    private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

    @TempDir
    Path root;

    private Path directory() {
        return root.resolve("changes");
    }

    @Override
    protected ExporterFactory factory() {
        return new JsonLinesPlugin.Factory();
    }

    @Override
    protected Config config(ExporterFactory factory) {
        return Config.builder(factory.configKeys())
                .parse(JsonLinesPlugin.DIRECTORY, directory().toString())
                .build();
    }

    @Override
    protected List<Long> storedRevisions() {
        List<Long> revisions = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory())) {
            for (Path file : files.toList()) {
                REVISION.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> revisions.add(Long.parseLong(found.group(1))));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return revisions;
    }

    /** The tests that call this have one session, and so one file. */
    @Override
    protected Map<String, String> storedKeys() throws IOException {
        Map<String, String> keys = new HashMap<>();
        try (Stream<Path> files = Files.list(directory())) {
            for (String line : Files.readAllLines(files.findFirst().orElseThrow())) {
                Matcher change = CHANGE.matcher(line);
                if (!change.find()) {
                    keys.clear(); // RESET
                } else if (line.contains("\"DELETE\"")) {
                    keys.remove(text(change.group(1)));
                } else {
                    keys.put(text(change.group(1)), text(change.group(2)));
                }
            }
        }
        return keys;
    }

    private static String text(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    /** A file in the directory's place makes it unavailable. */
    @Override
    protected boolean setAvailable(boolean available) throws IOException {
        if (available) {
            Files.delete(directory());
        } else {
            Files.createFile(directory());
        }
        return true;
    }
}
