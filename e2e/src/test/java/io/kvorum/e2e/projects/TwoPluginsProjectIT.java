package io.kvorum.e2e.projects;

import static io.kvorum.e2e.fixtures.ProjectFiles.replace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.SeparateBuild;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Generates two services and a custom server as the pages say, and builds them together. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
final class TwoPluginsProjectIT {
    private static final String SERVER_TEST = """
            package com.example.mine;

            @io.kvorum.junit.KvorumTest(settings = "services=mine")
            class ServerTest {
                @org.junit.jupiter.api.Test
                void starts(java.net.URI endpoint) {}
            }
            """;

    @TempDir
    static Path directory;

    private static SeparateBuild build;
    private static String serverPom;

    @BeforeAll
    static void generate() throws Exception {
        build = new SeparateBuild(directory).withArchive();
        assumeTrue(
                build.has("kvorum-archetype-server") && build.has("kvorum-archetype-service"),
                "the archetypes are not packaged");
        generate("docs/plugins/service.md", "mine");
        generate("docs/plugins/service.md", "work-queue");
        generate("docs/custom-server.md", "my-server");
        serverPom = Files.readString(directory.resolve("my-server/pom.xml"));
    }

    private static void generate(String page, String artifact) throws IOException, InterruptedException {
        generate(page, artifact, "");
    }

    private static void generate(String page, String artifact, String options)
            throws IOException, InterruptedException {
        String plugin =
                "org.apache.maven.plugins:maven-archetype-plugin:" + System.getProperty("archetype-plugin.version");
        String command = Page.of(page).blocks("sh").get(0).code();
        build.run(
                directory,
                command.replace("mvn -B archetype", plugin)
                        .replace("-DartifactId=mine", "-DartifactId=" + artifact + " " + options)
                        .split("[\\s\\\\]+"));
    }

    @Test
    @Tag("deep")
    void bothServeInOneServer() throws Exception {
        buildServer(0, "work-queue", dependency("com.example", "work-queue"));
        Path project = directory.resolve("my-server");
        new Shell(project).succeed("tar xf target/my-server-1.0-SNAPSHOT.tar.gz");

        try (ServerProcess server = ServerProcess.packagedIn(
                project.resolve("my-server-1.0-SNAPSHOT"), project, "--services=mine,work-queue")) {
            String url = server.start().endpoint() + "/v3/%s/increment";
            assertThat(Http.post(url.formatted("mine"), "{\"key\": \"a\"}").body())
                    .isEqualTo("{\"value\":\"1\"}");
            assertThat(Http.post(url.formatted("work-queue"), "{\"key\": \"a\"}")
                            .body())
                    .isEqualTo("{\"value\":\"2\"}");
        }
        assertThat(directory.resolve("work-queue/src/main/java/com/example/work_queue/WorkQueuePlugin.java"))
                .exists();
    }

    @Tag("deep")
    @Test
    void theQueueAndTheTickerServeInOneServerWithUsers() throws Exception {
        adoptExample("queue", "Queue");
        adoptExample("ticker", "Ticker");
        writeProjects(
                List.of("queue", "ticker"), dependency("com.example", "queue") + dependency("com.example", "ticker"));
        assertThat(build.run(
                        directory,
                        "package",
                        "-Dtest=*ContractTest#*svc13_every*",
                        "-Dsurefire.failIfNoSpecifiedTests=false"))
                .contains(
                        "in io.kvorum.examples.queue.QueueContractTest",
                        "in io.kvorum.examples.ticker.TickerContractTest");
        Path project = directory.resolve("my-server");
        Shell shell = new Shell(project);
        shell.succeed("mkdir both && tar xf target/my-server-1.0-SNAPSHOT.tar.gz -C both");

        try (ServerProcess server = ServerProcess.packagedIn(
                project.resolve("both/my-server-1.0-SNAPSHOT"), project.resolve("both"), "--services=queue,ticker")) {
            String url = server.start().endpoint();
            String ctl = "both/my-server-1.0-SNAPSHOT/bin/kvorumctl --endpoints=" + url;
            String grants = Page.of("docs/plugins/service.md")
                            .blocks("sh")
                            .get(1)
                            .code()
                            .strip() + """

                    kvorumctl user add alice:secret
                    kvorumctl user grant-role alice queue
                    kvorumctl user add root:secret
                    kvorumctl user grant-role root root
                    kvorumctl auth enable""";
            shell.succeed(grants.replace("kvorumctl", ctl).replace("\n", " && "));
            String token = Http.post(url + "/v3/auth/authenticate", "{\"name\": \"alice\", \"password\": \"secret\"}")
                    .body()
                    .replaceAll("(?s).*\"token\":\"([^\"]+).*", "$1");
            String expect = "(curl -sN -m 60 -H 'Authorization: " + token + "' " + url
                    + "/v3/%s -d '%s' || true) | head -1 | grep '%s'";

            shell.succeed(expect.formatted("queue/add", "{\"payload\": \"aGk=\"}", "aGk="));
            // The second take waits for the reaper.
            shell.succeed(expect.formatted("queue/take", "{\"timeout\": \"0.1s\"}", "aGk="));
            shell.succeed(expect.formatted("queue/take", "{}", "aGk="));
            shell.succeed(
                    expect.formatted("ticker/ticks", "{\"interval\": \"0.1s\"}", "result.*time.*Z.,.user.:.alice"));
        }
    }

    private static void adoptExample(String name, String prefix) throws IOException, InterruptedException {
        generate("docs/plugins/service.md", name, "-Dpackage=io.kvorum.examples." + name);
        String folder = "java/io/kvorum/examples/" + name;
        Path examples = Path.of("../examples/src").toAbsolutePath();
        new Shell(directory.resolve(name))
                .succeed(String.join(
                        " && ",
                        "cp %1$s/main/%3$s/%2$sPlugin.java %1$s/main/%3$s/%2$sService.java src/main/%3$s"
                                .formatted(examples, prefix, folder),
                        "cp %s/main/proto/%s.proto src/main/proto".formatted(examples, name),
                        "rm src/test/%s/MyContractTest.java".formatted(folder),
                        "cp %1$s/test/%3$s/%2$sContractTest.java src/test/%3$s".formatted(examples, prefix, folder)));
    }

    @Tag("deep")
    @Test
    void twoClassesWithOneNameFailTheBuild() throws Exception {
        Path copy = copyOfMine("same-classes");
        replace(copy.resolve("pom.xml"), "<artifactId>mine<", "<artifactId>same-classes<");
        replace(copy.resolve("src/main/java/com/example/mine/MinePlugin.java"), "\"mine\"", "\"other\"");

        assertThat(buildServer(1, "same-classes", dependency("com.example", "same-classes")))
                .contains("Two jars have a class with the same name", "com/example/mine/MinePlugin.class");
    }

    @Tag("deep")
    @Test
    void twoServicesWithOneNameFailTheBuild() throws Exception {
        Path copy = directory.resolve("same-name");
        build.copy(directory.resolve("work-queue"), copy);
        replace(copy.resolve("pom.xml"), "<artifactId>work-queue<", "<artifactId>same-name<");
        replace(
                copy.resolve("src/main/java/com/example/work_queue/WorkQueuePlugin.java"),
                "\"work-queue\"",
                "\"mine\"");

        assertThat(buildServer(1, "same-name", dependency("com.example", "same-name")))
                .contains("the service \"mine\" is provided by two plug-ins", "same-name-1.0-SNAPSHOT.jar");
    }

    @Tag("deep")
    @Test
    void twoJarsWithOneNameFailTheBuild() throws Exception {
        Path copy = directory.resolve("same-jar");
        build.copy(directory.resolve("work-queue"), copy);
        replace(copy.resolve("pom.xml"), "<artifactId>work-queue<", "<artifactId>mine<");
        replace(copy.resolve("pom.xml"), "<groupId>com.example<", "<groupId>org.example<");

        assertThat(buildServer(1, "same-jar", dependency("org.example", "mine")))
                .contains("Two dependencies are named mine-1.0-SNAPSHOT.jar");
    }

    @Tag("deep")
    @Test
    void kvorumTestNamesTheDependencyThatMakesItFindThePlugin() throws Exception {
        Path project = copyOfMine("tested");
        Files.writeString(project.resolve("src/test/java/com/example/mine/ServerTest.java"), SERVER_TEST);

        addTestDependency(project, "kvorum-junit");
        assertThat(build.run(1, project, "test", "-Dtest=ServerTest"))
                .contains("com.example.mine.MinePlugin, add the test dependency io.kvorum:kvorum-testing");

        addTestDependency(project, "kvorum-testing");
        assertThat(build.run(project, "test", "-Dtest=ServerTest")).contains("Tests run: 1, Failures: 0, Errors: 0");
    }

    private static Path copyOfMine(String folder) throws IOException {
        build.copy(directory.resolve("mine"), directory.resolve(folder));
        return directory.resolve(folder);
    }

    private static void addTestDependency(Path project, String artifact) throws IOException {
        replace(
                project.resolve("pom.xml"),
                "</dependencies>",
                "<dependency><groupId>io.kvorum</groupId><artifactId>" + artifact + "</artifactId>"
                        + "<version>${kvorum.version}</version><scope>test</scope></dependency></dependencies>");
    }

    /** Builds the plug-in {@code mine}, the one in {@code folder}, and a server with both. */
    private static String buildServer(int status, String folder, String dependency)
            throws IOException, InterruptedException {
        writeProjects(List.of("mine", folder), dependency("com.example", "mine") + dependency);
        return build.run(status, directory, "package", "-Dmaven.test.skip");
    }

    private static void writeProjects(List<String> plugins, String dependencies) throws IOException {
        Files.writeString(
                directory.resolve("my-server/pom.xml"),
                serverPom.replace("<!-- Add more plug-ins here -->", dependencies));
        String modules = Stream.concat(plugins.stream(), Stream.of("my-server"))
                .map("<module>%s</module>"::formatted)
                .collect(Collectors.joining());
        Files.writeString(directory.resolve("pom.xml"), """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>test</groupId>
              <artifactId>all</artifactId>
              <version>1</version>
              <packaging>pom</packaging>
              <modules>%s</modules>
            </project>""".formatted(modules));
    }

    private static String dependency(String group, String artifact) {
        return "<dependency><groupId>" + group + "</groupId><artifactId>" + artifact
                + "</artifactId><version>1.0-SNAPSHOT</version></dependency>";
    }
}
