package io.kvorum.e2e;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** Programs of the machine that some tests need. A test without its program is skipped with a reason, not passed. */
public final class Programs {
    private Programs() {}

    /** The etcd 3.7 that {@code -Dkvorum.etcd37=PROGRAM} names, or else the machine's etcd. */
    public static Path referenceEtcd() {
        String program = System.getProperty("kvorum.etcd37", "");
        return program.isEmpty() ? require("etcd") : Path.of(program);
    }

    /** The program's path; the calling test is skipped if it is missing. */
    public static Path require(String name) {
        Optional<Path> found = Arrays.stream(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
        Assumptions.assumeTrue(
                found.isPresent(),
                "program " + name
                        + " is not installed (Debian: etcd-client, etcd-server, golang, nghttp2-proxy, wine, wine64; conda-forge: kubernetes-server, kubernetes-helm)");
        return found.orElseThrow();
    }
}
