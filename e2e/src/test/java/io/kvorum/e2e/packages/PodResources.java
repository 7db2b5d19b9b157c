package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Tree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The Secrets, volume claims and ConfigMap that pods refer to, as files below one directory. */
final class PodResources {
    private final Path directory;

    PodResources(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(plugins());
    }

    /** The image's plug-in directory. */
    Path plugins() {
        return directory.resolve("plugins");
    }

    Path claim(String name) {
        return directory.resolve("claims").resolve(name);
    }

    /** The file of one entry of a Secret, for the caller to write. */
    Path secret(String name, String key) throws IOException {
        return Files.createDirectories(directory.resolve("secrets").resolve(name))
                .resolve(key);
    }

    void store(Tree configMap) throws IOException {
        Path folder = Files.createDirectories(directory.resolve("maps").resolve(configMap.text("metadata", "name")));
        for (String key : configMap.keys("data")) {
            Files.writeString(folder.resolve(key), configMap.text("data", key));
        }
    }

    /** Resolves a variable's {@code valueFrom}. Fails if a required entry is missing. */
    Optional<String> value(Tree source) {
        boolean secret = source.has("secretKeyRef");
        Tree reference = source.at(secret ? "secretKeyRef" : "configMapKeyRef");
        Path file = directory
                .resolve(secret ? "secrets" : "maps")
                .resolve(reference.text("name"))
                .resolve(reference.text("key"));
        if (Files.notExists(file) && reference.text("optional").equals("true")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The directory of one of a pod's volumes. Fails if a required Secret is missing. */
    Path volume(Tree volume, String podAddress) {
        if (volume.has("persistentVolumeClaim")) {
            return claim(volume.text("persistentVolumeClaim", "claimName"));
        }
        if (volume.has("emptyDir")) {
            return directory.resolve(podAddress).resolve(volume.text("name"));
        }
        Path secret = directory.resolve("secrets").resolve(volume.text("secret", "secretName"));
        if (!volume.at("secret").has("optional")) {
            assertThat(secret).isDirectory();
        }
        return secret;
    }
}
