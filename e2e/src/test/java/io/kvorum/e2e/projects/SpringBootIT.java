package io.kvorum.e2e.projects;

import static io.kvorum.e2e.fixtures.ProjectFiles.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.SeparateBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The code of docs/spring-boot.md in an application with the libraries that Spring Boot manages: older ones of Netty, Jackson and Logback
 * than those of the server, and another JUnit.
 */
final class SpringBootIT {
    private static final Path PROJECT = Path.of("src/it/spring-boot");
    private static final Pattern CLASS = Pattern.compile("^(?:class|record) (\\w+)", Pattern.MULTILINE);

    private static final String CLIENT = """
        <dependency>
          <groupId>io.kvorum</groupId>
          <artifactId>kvorum-client</artifactId>
          <version>0.1.0-SNAPSHOT</version>
        </dependency>
        """;

    /** What an editor adds. */
    private static final String IMPORTS = """
        package demo;

        import static org.awaitility.Awaitility.await;

        import io.kvorum.junit.*;
        import org.junit.jupiter.api.Test;
        import org.springframework.beans.factory.annotation.*;
        import org.springframework.boot.test.context.*;
        import org.springframework.context.annotation.*;
        import org.springframework.core.env.*;
        import org.springframework.test.context.DynamicPropertyRegistrar;
        """;

    private static final String IMPORTS_OF_THE_APPLICATION = """
        package demo;

        import io.kvorum.client.EtcdClient;
        import io.kvorum.client.keys.Keys;
        import io.kvorum.client.recipe.*;
        import io.kvorum.spring.integration.*;
        import org.springframework.beans.factory.annotation.Value;
        import org.springframework.context.annotation.*;
        import org.springframework.core.env.*;
        import org.springframework.stereotype.Component;
        """;

    /** Continuous integration fetches these before. */
    private static final Path VERSIONS = PROJECT.resolve("versions.txt");

    private static final String EMBEDDED = "An embedded member";

    private final Page page = Page.of("docs/spring-boot.md");

    @TempDir
    Path directory;

    private static void assumeFetched(String artifact) throws IOException {
        for (String version : Files.readAllLines(VERSIONS)) {
            Path jar = Path.of(
                    System.getProperty("maven.local.repository", ""),
                    "org/springframework/boot",
                    artifact,
                    version,
                    artifact + "-" + version + ".jar");
            assumeTrue(Files.exists(jar), "the Maven repository of this machine has no Spring Boot " + version);
        }
    }

    /** Copies a project, and adds the code of the page's sections that match. */
    private Path project(SeparateBuild build, Path template, String dependencies, Predicate<String> sections)
            throws IOException {
        Path project = directory.resolve("shop");
        build.copy(template, project);
        Path pom = project.resolve("pom.xml");
        replace(pom, "<!-- dependencies -->", dependencies);
        for (Page.Block block : page.blocks("java")) {
            if (sections.test(block.section())) {
                boolean test = block.section().equals("A server for tests");
                Path folder =
                        Files.createDirectories(project.resolve(test ? "src/test/java/demo" : "src/main/java/demo"));
                Files.writeString(
                        folder.resolve(nameIn(block.code()) + ".java"),
                        (test ? IMPORTS : IMPORTS_OF_THE_APPLICATION) + block.code());
            }
        }
        return project;
    }

    private String dependencies(Predicate<String> sections) {
        return page.blocks("xml").stream()
                .filter(block -> sections.test(block.section()))
                .map(Page.Block::code)
                .collect(Collectors.joining());
    }

    private static String nameIn(String code) {
        Matcher name = CLASS.matcher(code);
        assertThat(name.find()).as(code).isTrue();
        return name.group(1);
    }

    /** One test for all versions, because only the first build fetches plug-ins. The short form takes only the newest. */
    @Test
    void thePageWorksWithEachLine() throws Exception {
        assumeFetched("spring-boot-starter-test");
        SeparateBuild build = new SeparateBuild(directory);
        Predicate<String> sections = section -> !section.equals(EMBEDDED);
        Path project = project(build, PROJECT, CLIENT + dependencies(sections), sections);
        List<String> versions = Files.readAllLines(VERSIONS);
        int count = Integer.getInteger("kvorum.springBoot.versions", versions.size());
        for (String version : versions.subList(versions.size() - count, versions.size())) {
            String output = build.run(project, "test", "-Dboot.version=" + version);
            assertThat(output).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
        }
    }

    @Tag("deep")
    @Test
    void theEmbeddedMemberWorksInAnExecutableJarWithConflictingLibraries() throws Exception {
        assumeFetched("spring-boot-maven-plugin");
        SeparateBuild build = new SeparateBuild(directory);
        Path project =
                project(build, Path.of("src/it/executable-jar"), dependencies(EMBEDDED::equals), EMBEDDED::equals);
        Path jar = project.resolve("target/shop-1.0.jar");
        for (String version : Files.readAllLines(VERSIONS)) {
            Files.deleteIfExists(jar);
            build.run(project, "package", "-Dboot.version=" + version);
            try (JarFile content = new JarFile(jar.toFile())) {
                assertThat(content.stream().map(JarEntry::getName))
                        .contains(
                                "BOOT-INF/lib/protobuf-java-3.25.5.jar", "BOOT-INF/lib/spring-boot-" + version + ".jar")
                        .noneMatch(name -> name.matches("BOOT-INF/lib/(guice|mapdb|kvorum-api|kvorum-client-\\d).*"));
            }
            assertThat(run(jar))
                    .contains("report: done", "refused: io.kvorum.spi.ComponentException", "heartbeat-interval")
                    .containsPattern("INFO .*Startup +: using plug-in .*mapdb");
        }
    }

    /** The second run finds the data directory of the first. */
    private String run(Path jar) throws IOException, InterruptedException {
        Path log = directory.resolve("application.log");
        Process application = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        jar.toString(),
                        "--server.address=127.0.0.1",
                        "--server.port=0")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(application.waitFor(3, TimeUnit.MINUTES))
                    .as(() -> "the application exits; see " + log)
                    .isTrue();
        } finally {
            application.destroyForcibly();
        }
        String printed = Files.readString(log);
        assertThat(application.exitValue()).as(printed).isZero();
        return printed;
    }
}
