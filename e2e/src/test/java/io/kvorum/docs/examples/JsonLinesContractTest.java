package io.kvorum.docs.examples;

// region page
import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.tck.export.ExporterContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

final class JsonLinesContractTest extends ExporterContract {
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
// endregion
