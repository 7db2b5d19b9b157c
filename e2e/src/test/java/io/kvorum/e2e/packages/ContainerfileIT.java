package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the Containerfile with Buildah, from a checkout that only its owner and group can read. The base stands in for the default one,
 * which needs a registry: it has Debian's files, and sets only the variables that the default one sets.
 */
@OnRequest
@Tag("deep")
final class ContainerfileIT {
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(20);

    private static final String BUILD = """
            buildah="buildah --root=$PWD/storage --runroot=$PWD/run --storage-driver=vfs"
            base=$($buildah from scratch)
            $buildah add --quiet "$base" "$BASE_FILES" /
            $buildah config --env "JAVA_HOME=$BASE_JAVA" --env "PATH=$BASE_PATH" "$base"
            $buildah commit --quiet --rm "$base" localhost/base

            umask 027
            mkdir -p checkout/src/main checkout/target
            cp -R "$DISTRIBUTION/src/main/image" checkout/src/main
            cp "$DISTRIBUTION"/target/kvorum-[0-9]*.tar.gz checkout/target
            $buildah build --isolation=chroot --pull-never --build-arg BASE=localhost/base --tag localhost/kvorum \\
              --file "$DISTRIBUTION/Containerfile" checkout
            $buildah push --quiet localhost/kvorum docker-archive:image.tar
            rm -rf storage
            """;

    @TempDir
    Path directory;

    @Test
    void theImageServesWithItsCachesAndPrograms() throws IOException {
        Programs.require("buildah");
        try (PodNetwork network = new PodNetwork(directory)) {
            Container member =
                    new Container("member", build(), network, directory).run().awaitServing();

            assertThat(member.exec("kvorumctl", "put", "from", "inside")).isEqualTo("OK\n");
            assertThat(member.exec("etcdctl", "get", "from")).isEqualTo("from\ninside\n");
            assertThat(member.exec("kvorumutl", "version")).contains("version");
            assertThat(member.exec("kvorum", "--version")).startsWith("etcd Version: ");
            assertThat(Path.of("/proc/" + member.jvm().orElseThrow().pid() + "/maps"))
                    .content()
                    .contains("/opt/kvorum/lib/prepared/", "netty_transport_native_epoll");
            assertThat(member.exec("find", "/opt/kvorum", "/usr/local/bin", "!", "-perm", "-004"))
                    .isEmpty();
            member.stop();
            assertThat(member.host("/var/lib/kvorum").resolve("data/member")).isDirectory();
        }
    }

    private Image build() throws IOException {
        Image base =
                Image.unpack(Packages.file("image-base-amd64.tar"), Files.createDirectory(directory.resolve("base")));
        Map<String, String> variables = Map.of(
                "BASE_FILES", base.files().toString(),
                "BASE_JAVA", base.javaHome(),
                "BASE_PATH", base.defaultBasePath(),
                "DISTRIBUTION", Path.of("../distribution").toRealPath().toString());
        try (ChildProcess build =
                ChildProcess.start(List.of("sh", "-ec", BUILD), directory, directory.resolve("build.log"), variables)) {
            assertThat(build.endsWithin(BUILD_TIMEOUT)).as(build::log).isTrue();
            assertThat(build.exitStatus()).as(build::log).isZero();
        }
        return Image.unpack(directory.resolve("image.tar"), Files.createDirectory(directory.resolve("image")));
    }
}
