package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Tree;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An image that profile {@code image} has built, unpacked with the modes and modification times of its layers. */
record Image(Path files, Tree configuration) {
    static Image unpack(String architecture, Path directory) throws IOException {
        return unpack(Packages.file("kvorum-image-*-" + architecture + ".tar"), directory);
    }

    /** Takes an archive in Docker's format. */
    static Image unpack(Path archive, Path directory) throws IOException {
        extract(archive, directory, directory);
        Tree manifest = Tree.read(directory.resolve("manifest.json")).at(0);
        Path files = Files.createDirectory(directory.resolve("files"));
        for (String layer : manifest.texts("Layers")) {
            extract(directory.resolve(layer), files, directory);
        }
        // An engine mounts its own file here.
        Files.writeString(files.resolve("etc/hosts"), "");
        return new Image(files, Tree.read(directory.resolve(manifest.text("Config"))));
    }

    /** The place of an absolute path of the image. */
    Path file(String path) {
        return files.resolve(path.substring(1));
    }

    /** An entry of the configuration for containers, such as {@code Entrypoint}; empty if it is missing. */
    List<String> words(String key) {
        return configuration.at("config").items(key).stream().map(Tree::text).toList();
    }

    String javaHome() {
        return words("Env").stream()
                .filter(variable -> variable.startsWith("JAVA_HOME="))
                .findFirst()
                .orElseThrow()
                .substring("JAVA_HOME=".length());
    }

    /** The {@code PATH} as the default base image sets it. That of the Debian base also has Kvorum's directory. */
    String defaultBasePath() {
        return javaHome() + "/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    }

    private static void extract(Path archive, Path target, Path logs) {
        List<String> command =
                List.of("tar", "--extract", "--no-same-owner", "--same-permissions", "--file=" + archive);
        try (ChildProcess process = ChildProcess.start(command, target, logs.resolve("tar.log"), Map.of())) {
            assertThat(process.exitStatus()).as(process::log).isZero();
        }
    }
}
