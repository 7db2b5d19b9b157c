package io.kvorum.benchmarks.compare;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A keyset for encryption at rest, in a directory of its own. */
record TemporaryKeyset(Path file) implements AutoCloseable {
    static TemporaryKeyset create(Path kvorumutl, Path root) throws IOException, InterruptedException {
        Path file = Files.createTempDirectory(Files.createDirectories(root), "keyset-")
                .resolve("keyset.json");
        Process tool = new ProcessBuilder(kvorumutl.toString(), "encryption", "create", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (tool.waitFor() != 0) {
            throw new IOException("cannot create " + file + ": " + output);
        }
        return new TemporaryKeyset(file);
    }

    ServerCommand encrypt(ServerCommand plain) {
        return plain.withArguments("--encryption-keyset=" + file);
    }

    @Override
    public void close() throws IOException {
        MoreFiles.deleteRecursively(file.getParent(), RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
