package io.kvorum.storage.mapdb;

import io.kvorum.spi.volume.Volumes;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.value.ValueCatalog;
import io.kvorum.storage.mapdb.value.ValueFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.random.RandomGenerator;

/** Opens and creates the stores of one storage. A new store is durable only after {@link Generation#seal}. Any thread. */
record GenerationFactory(
        Generations generations, StorageSettings settings, ValueFiles.Environment environment, RandomGenerator random) {

    /** Writes the pages of another member's store. */
    interface PageSource {
        void writeTo(PageStore pages) throws IOException;
    }

    boolean usesValueFiles() {
        return environment.thresholdBytes() > 0;
    }

    /** Opens a store at its last commit. */
    Generation open(Path directory) throws IOException {
        PageStore pages = PageStore.open(environment.files(), directory, settings, environment.onDamage());
        try {
            return Generation.open(directory, pages, catalog -> {
                ValueFiles values = new ValueFiles(
                        environment, catalog.identity().orElseGet(() -> identity(directory, random.nextLong())));
                values.load(catalog);
                return values;
            });
        } catch (RuntimeException failed) {
            pages.close();
            throw failed;
        }
    }

    /** An empty store with value files of its own. */
    Generation create() throws IOException {
        Path directory = generations.allocate();
        ValueFiles values = new ValueFiles(environment, identity(directory, random.nextLong()));
        return Generation.create(directory, createPages(directory), values);
    }

    /** An empty store that shares the value files of another. */
    Generation create(ValueFiles shared) throws IOException {
        Path directory = generations.allocate();
        return Generation.create(directory, createPages(directory), shared);
    }

    /** A store with the trees of another member, whose references start with {@code marker}. The caller adds the value files. */
    Generation receive(long marker, PageSource source) throws IOException {
        Path directory = generations.allocate();
        PageStore pages = createPages(directory);
        try {
            source.writeTo(pages);
            return Generation.open(directory, pages, catalog -> {
                ValueCatalog.Identity identity = identity(directory, marker);
                catalog.replaceIdentity(identity);
                return new ValueFiles(environment, identity);
            });
        } catch (IOException | RuntimeException failed) {
            pages.deleteAfterClose();
            pages.close();
            throw failed;
        }
    }

    private PageStore createPages(Path directory) throws IOException {
        Volumes.deleteRecursively(environment.files(), directory);
        environment.files().createDirectory(directory);
        return PageStore.create(environment.files(), directory, settings, random.nextLong(), environment.onDamage());
    }

    private static ValueCatalog.Identity identity(Path directory, long marker) {
        return new ValueCatalog.Identity(Generations.number(directory), marker);
    }
}
