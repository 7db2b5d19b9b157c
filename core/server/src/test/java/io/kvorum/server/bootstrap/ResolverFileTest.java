package io.kvorum.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code /etc/resolv.conf} says of names, as people and Kubernetes write it. */
final class ResolverFileTest {
    @TempDir
    Path directory;

    private static ResolverFile parse(String... lines) {
        return ResolverFile.parse(List.of(lines));
    }

    @Test
    void aNameWithFewDotsIsCompletedFirst() {
        ResolverFile file = parse("search a.test b.test.", "options ndots:3");
        assertThat(file.fullNames("x.y")).containsExactly("x.y.a.test", "x.y.b.test", "x.y");
        assertThat(file.fullNames("w.x.y.z")).containsExactly("w.x.y.z", "w.x.y.z.a.test", "w.x.y.z.b.test");
        assertThat(file.fullNames("x.y.")).containsExactly("x.y");
    }

    @Test
    void theLastLineWithDomainsCounts() {
        assertThat(parse("search a.test", "domain b.test").search()).containsExactly("b.test");
        assertThat(parse("domain b.test", "search\ta.test  c.test ").search()).containsExactly("a.test", "c.test");
        assertThat(parse("search a.test", "search .").search()).isEmpty();
        assertThat(parse("domain").search()).isEmpty();
    }

    @Test
    void whatIsNoOptionForNamesIsPassedOver() {
        ResolverFile file = parse(
                "# search no.test",
                "; search no.test",
                "",
                "nameserver 10.0.0.1",
                "options rotate ndots:x timeout:0 edns0");
        assertThat(file).isEqualTo(new ResolverFile(List.of(), 1, file.timeout(), file.attempts()));
        assertThat(file.timeout()).contains(Duration.ofSeconds(1));
        assertThat(parse("options attempts:9 ndots:99 timeout:99"))
                .isEqualTo(new ResolverFile(List.of(), 15, Optional.of(Duration.ofSeconds(30)), Optional.of(5)));
    }

    @Test
    void withoutDomainsThatOfTheMachineCounts() throws IOException {
        Path file = Files.writeString(directory.resolve("resolv.conf"), "nameserver 10.0.0.1\n");
        Path host = Files.writeString(directory.resolve("hostname"), "db1.corp.test\n");
        assertThat(ResolverFile.read(file, host).search()).containsExactly("corp.test");
        assertThat(ResolverFile.read(file, Files.writeString(host, "db1\n"))).isEqualTo(ResolverFile.NONE);
        assertThat(ResolverFile.read(directory.resolve("none"), host)).isEqualTo(ResolverFile.NONE);
    }

    @Test
    void namesThatBecomeTooLongAreLeftOut() {
        assertThat(parse("search " + "a".repeat(60) + ".test").fullNames("b.".repeat(100) + "c"))
                .containsExactly("b.".repeat(100) + "c");
    }
}
