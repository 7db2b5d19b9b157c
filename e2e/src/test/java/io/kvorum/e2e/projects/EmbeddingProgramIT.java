package io.kvorum.e2e.projects;

import static io.kvorum.e2e.fixtures.ProjectFiles.replace;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.SeparateBuild;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program with the dependency {@code kvorum-member} of docs/embedding.md, below a parent that manages a library of Kvorum down. What the start says
 * then is put into its POM, as it stands there, and that is all.
 */
final class EmbeddingProgramIT {
    private static final Path PROJECT = Path.of("src/it/embedding-program");
    private static final Pattern ADVICE = Pattern.compile("<dependencyManagement><.*?></dependencyManagement>");

    /** Artifact, platform if there is one, version. */
    private static final Pattern LIBRARY =
            Pattern.compile(":([\\w.-]+):jar:(?:([\\w.-]+):)?([\\w.-]+):(?:compile|runtime)");

    @TempDir
    Path directory;

    private Path project;
    private SeparateBuild build;

    @BeforeEach
    void copyProject() throws IOException {
        build = new SeparateBuild(directory);
        project = directory.resolve("program");
        build.copy(PROJECT, project);
    }

    @Test
    @Tag("deep")
    void itServesAsSoonAsItsPomSaysWhatTheStartAdvised() throws Exception {
        fillIn("dependency", Page.of("docs/embedding.md").blocks("xml").get(1).code());
        String refusal = buildAndRun(1);
        assertThat(refusal).contains("protobuf-java 4.35.0");
        Matcher advice = ADVICE.matcher(refusal);
        assertThat(advice.find()).as(refusal).isTrue();

        fillIn("advice", advice.group());
        assertThat(buildAndRun(0))
                .contains("\"revision\":\"2\"", "No SLF4J providers were found")
                .doesNotContain("DEBUG");
        assertThat(librariesOfTheProgram())
                .noneMatch(jar -> jar.startsWith("logback-") || jar.startsWith("jul-to-slf4j"));
        assertThat(librariesOfTheProgram()).isSubsetOf(librariesOfThisBuild());

        // Programs that were written against kvorum-embedded rely on its Logback.
        Path pom = project.resolve("pom.xml");
        replace(pom, "kvorum-member", "kvorum-embedded");
        assertThat(buildAndRun(0)).contains("\"revision\":\"2\"", "INFO").doesNotContain("DEBUG");
        assertThat(librariesOfTheProgram()).anyMatch(jar -> jar.startsWith("logback-classic"));
    }

    @Tag("deep")
    @Test
    void theIsolatedMemberNeedsNoAdviceAndBringsNoLibrary() throws Exception {
        fillIn("dependency", Page.of("docs/embedding.md").blocks("xml").get(0).code());
        Path program = project.resolve("src/main/java/demo/Program.java");
        replace(program, "io.kvorum.server.", "io.kvorum.isolated.");
        assertThat(buildAndRun(0)).contains("\"revision\":\"2\"").doesNotContain("DEBUG", "SLF4J");
        assertThat(librariesOfTheProgram()).isEmpty();

        // There, the JDK's own class loaders can see the shaded client.
        String classes = project.resolve("target/classes").toString();
        assertThat(run(0, "-p", Files.readString(classPath()), "--add-modules=ALL-MODULE-PATH", "-cp", classes))
                .contains("\"revision\":\"2\"");
    }

    /** Without those of Kvorum, and by the names of their jars. */
    private List<String> librariesOfTheProgram() throws IOException {
        return Stream.of(Files.readString(classPath()).strip().split(File.pathSeparator))
                .map(jar -> Path.of(jar).getFileName().toString())
                .filter(jar -> !jar.startsWith("kvorum-"))
                .toList();
    }

    private static List<String> librariesOfThisBuild() throws IOException {
        return LIBRARY.matcher(
                        Files.readString(Path.of("../distribution/target/classes/META-INF/kvorum/libraries.txt")))
                .results()
                .map(found -> found.group(1) + "-" + found.group(3)
                        + (found.group(2) == null ? "" : "-" + found.group(2)) + ".jar")
                .toList();
    }

    private Path classPath() {
        return directory.resolve("class-path.txt");
    }

    private void fillIn(String place, String lines) throws IOException {
        Path pom = project.resolve("pom.xml");
        String before = Files.readString(pom);
        assertThat(before).contains("<!-- " + place + " -->");
        Files.writeString(pom, before.replace("<!-- " + place + " -->", lines));
    }

    /** Gives what it has printed. */
    private String buildAndRun(int exitStatus) throws IOException, InterruptedException {
        build.run(
                project,
                "compile",
                "org.apache.maven.plugins:maven-dependency-plugin:build-classpath",
                "-Dmdep.outputFile=" + classPath());
        return run(
                exitStatus,
                "-cp",
                project.resolve("target/classes") + File.pathSeparator + Files.readString(classPath()));
    }

    private String run(int exitStatus, String... options) throws IOException, InterruptedException {
        Path log = directory.resolve("program.log");
        List<String> command = new ArrayList<>(List.of(options));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("demo.Program");
        Process program = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(program.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            program.destroyForcibly();
        }
        String printed = Files.readString(log);
        assertThat(program.exitValue()).as(printed).isEqualTo(exitStatus);
        return printed;
    }
}
