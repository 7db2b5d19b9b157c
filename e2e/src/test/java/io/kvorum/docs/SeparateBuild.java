package io.kvorum.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.server.process.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * A Maven of its own, as somebody else would run it: with the artifacts of this build, in a repository that has nothing else
 * of ours. Libraries come from the repository of the outer build, never from the network.
 */
public final class SeparateBuild {
    private static final String VERSION = PackagedServer.VERSION;
    private static final long LIMIT_MINUTES = 15;
    private static final Path MODULES = Path.of("..");

    private final Path directory;
    private final Path repository;

    /** Does in {@code directory} what {@code mvn install} would do; skips the test where there is nothing to install. */
    public SeparateBuild(Path directory) throws IOException {
        this.directory = directory;
        this.repository = directory.resolve("repository");
        assumeTrue(System.getProperty("maven.home") != null, "the tests do not run inside Maven");
        install(MODULES.resolve("pom.xml"), "kvorum-parent", "pom");
        for (String group : List.of("", "core", "extensions", "tools", "testkit")) {
            installModules(MODULES.resolve(group), "kvorum-");
        }
        install(MODULES.resolve("testkit/archetypes/pom.xml"), "kvorum-archetypes", "pom");
        installModules(MODULES.resolve("testkit/archetypes"), "kvorum-archetype-");
        PackagedServer.require();
        installAggregates();
    }

    /** Uses the artifacts of a release's Maven repository instead of those of this build. */
    SeparateBuild(Path directory, Path released) throws IOException {
        this.directory = directory;
        this.repository = directory.resolve("repository");
        assumeTrue(System.getProperty("maven.home") != null, "the tests do not run inside Maven");
        copy(released, repository);
    }

    /** Whether the outer build has made this jar. */
    boolean has(String artifact) {
        return Files.exists(installed(artifact, "jar"));
    }

    /** Also installs the server's archive, which is large and which few builds need. */
    SeparateBuild withArchive() throws IOException {
        install(MODULES.resolve("distribution/target/kvorum-" + VERSION + ".tar.gz"), "kvorum-distribution", "tar.gz");
        return this;
    }

    private void installModules(Path parent, String prefix) throws IOException {
        try (Stream<Path> modules = Files.list(parent)) {
            for (Path module : modules.sorted().toList()) {
                installModule(module, prefix);
            }
        }
    }

    private void installModule(Path module, String prefix) throws IOException {
        String artifact = prefix + module.getFileName();
        Path jar = module.resolve("target").resolve(artifact + "-" + VERSION + ".jar");
        if (Files.exists(jar)) {
            install(module.resolve("pom.xml"), artifact, "pom");
            install(jar, artifact, "jar");
        }
    }

    /** They have dependencies and no code, and may be built after this module. */
    private void installAggregates() throws IOException {
        for (String name : List.of("embedded", "member")) {
            install(MODULES.resolve("bom/" + name + "/pom.xml"), "kvorum-" + name, "pom");
            new JarOutputStream(Files.newOutputStream(installed("kvorum-" + name, "jar")), new Manifest()).close();
        }
        for (String name : List.of("client-shaded", "isolated")) {
            installModule(MODULES.resolve("bom/" + name), "kvorum-");
        }
    }

    private void install(Path file, String artifact, String extension) throws IOException {
        Path target = installed(artifact, extension);
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
    }

    private Path installed(String artifact, String extension) {
        return repository.resolve(
                "io/kvorum/" + artifact + "/" + VERSION + "/" + artifact + "-" + VERSION + "." + extension);
    }

    /** Copies a project without what was built there. */
    void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(file -> !file.startsWith(from.resolve("target")))
                    .toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** What the build has fetched, and what it was given. */
    Path repository() {
        return repository;
    }

    /** Runs it; gives what it has printed. */
    public String run(Path project, String... goals) throws IOException, InterruptedException {
        return run(0, project, goals);
    }

    /** The same for a build that must end with this exit status. */
    String run(int status, Path project, String... goals) throws IOException, InterruptedException {
        Path settings = directory.resolve("settings.xml");
        Files.writeString(settings, """
            <settings>
              <mirrors>
                <mirror>
                  <id>outer-build</id>
                  <mirrorOf>*</mirrorOf>
                  <url>%s</url>
                </mirror>
              </mirrors>
            </settings>
            """.formatted(
                        Path.of(System.getProperty("maven.local.repository")).toUri()));
        Path log = directory.resolve("build.log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
                "-B",
                "-s",
                settings.toString(),
                "-Dkvorum.search.seeds=3", // the default search would add a minute to each build of a storage or log
                "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(goals));
        ProcessBuilder build = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        build.environment().put("JAVA_HOME", System.getProperty("java.home"));
        build.environment().remove("MAVEN_ARGS");
        // It lives for seconds, so the second compiler would only cost time.
        build.environment().put("MAVEN_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        Process process = build.start();
        try {
            assertThat(process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertThat(process.exitValue()).as(output).isEqualTo(status);
        return output;
    }
}
