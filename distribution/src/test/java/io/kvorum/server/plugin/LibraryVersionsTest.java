package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which library a missing class belongs to, when a program has it in another version than this server was built with. */
final class LibraryVersionsTest {
    private static final LibraryVersions BUILT_WITH = LibraryVersions.of("""

        The following files have been resolved:
           io.netty:netty-common:jar:4.2.22.Final:compile -- module io.netty.common [auto]
           io.netty:netty-transport:jar:4.2.22.Final:runtime
           io.netty:netty-transport-native-epoll:jar:linux-x86_64:4.2.22.Final:runtime
           org.yaml:snakeyaml:jar:2.7:compile
           com.google.guava:guava:jar:33.8.0-jre:runtime (optional)
        """);

    @TempDir
    Path directory;

    @Test
    void theLibraryOfTheClassIsNamedWithTheLinesThatMendIt() throws IOException {
        Optional<String> remedy = remedy(
                "io.netty.channel.epoll.EpollIoHandler",
                jar("netty-common-4.2.22.Final", "io/netty/util"),
                jar("netty-transport-4.1.135.Final", "io/netty/channel"),
                jar("snakeyaml-2.4", "org/yaml/snakeyaml"));
        assertThat(remedy)
                .hasValueSatisfying(sentence -> assertThat(sentence)
                        .contains("netty-transport 4.1.135.Final")
                        .contains("built with 4.2.22.Final")
                        .contains("<artifactId>netty-bom</artifactId><version>4.2.22.Final</version>")
                        .contains("<type>pom</type><scope>import</scope>")
                        .doesNotContain("snakeyaml"));
    }

    @Test
    void aLibraryWithoutABomIsManagedByItself() throws IOException {
        assertThat(remedy("org.yaml.snakeyaml.LoaderOptions", jar("snakeyaml-2.4", "org/yaml/snakeyaml")))
                .hasValueSatisfying(sentence -> assertThat(sentence)
                        .contains("<groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version>"
                                + "</dependency>"));
    }

    /** A POM from a start page has no section for managed dependencies, and Maven refuses one without its inner element. */
    @Test
    void theLinesCanBePutIntoAPomAsTheyAre() {
        assertThat(BUILT_WITH.builtWith())
                .isNotEmpty()
                .allSatisfy(library -> assertThat(library.remedy())
                        .containsOnlyOnce("<dependencyManagement><dependencies><dependency><groupId>")
                        .endsWith("</dependency></dependencies></dependencyManagement>"));
    }

    @Test
    void nothingIsSaidOfLibrariesThatFitOrHaveNothingToDoWithIt() throws IOException {
        URL native64 = jar("netty-transport-native-epoll-4.2.22.Final-linux-x86_64", "io/netty/channel/epoll");
        URL guava = jar("guava-31.0.1-jre", "com/google/common/base");
        assertThat(remedy("io.netty.channel.epoll.Native", native64, guava)).isEmpty();
        assertThat(remedy("com.google.protobuf.MessageLite", native64, guava)).isEmpty();
        assertThat(remedy("Unnamed", native64, guava)).isEmpty();
    }

    /** What parents manage: see the POMs of Spring Boot, Quarkus and Micronaut. */
    @Test
    void theBuildHasNotedWhatParentsManage() {
        assertThat(LibraryVersions.ofThisBuild().builtWith())
                .extracting(Library::artifact)
                .contains("netty-common", "jackson-core", "snakeyaml-engine", "slf4j-api", "logback-classic", "gson")
                .contains("caffeine", "guava", "opentelemetry-api", "kotlin-stdlib", "protobuf-java", "grpc-core")
                .contains("kvorum-api", "kvorum-transport-grpc");
    }

    @Test
    void theBomsThatAreNamedAreThoseOfThisBuild() throws IOException {
        String parent = Files.readString(Path.of("../pom.xml"));
        List<Library> managed = LibraryVersions.ofThisBuild().builtWith().stream()
                .filter(library -> library.remedy().contains("<scope>import</scope>"))
                .toList();
        assertThat(managed).extracting(Library::group).contains("io.netty", "io.grpc", "com.google.protobuf");
        assertThat(managed)
                .allSatisfy(library -> assertThat(parent.replaceAll("\\s", ""))
                        .contains(library.remedy()
                                .replaceFirst(".*<dependency>", "")
                                .replaceFirst("<version>.*", "")));
    }

    private static Optional<String> remedy(String missing, URL... jars) throws IOException {
        try (URLClassLoader classPath = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            return BUILT_WITH.remedyFor(List.of(missing), classPath);
        }
    }

    private URL jar(String name, String folder) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        Path jar = directory.resolve(name + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry(folder + "/Any.class"));
        }
        return jar.toUri().toURL();
    }
}
