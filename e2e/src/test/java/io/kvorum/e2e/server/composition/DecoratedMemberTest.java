package io.kvorum.e2e.server.composition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.e2e.fixtures.PackedDirectory;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class DecoratedMemberTest {
    private final DecoratorsPlugin plugin = new DecoratorsPlugin();
    private final Path directory;

    DecoratedMemberTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Kvorum.Builder member(String storageDecorators) {
        return Kvorum.embedded()
                .dataDirectory(directory.resolve("data"))
                .port(0)
                .plugin(plugin)
                .setting("storage-decorators", storageDecorators);
    }

    private static void write(Kvorum.Builder member) {
        try (Kvorum server = member.start()) {
            server.client().put("key", "value");
        }
    }

    private static void assertReads(Kvorum.Builder member) {
        try (Kvorum server = member.start()) {
            assertThat(server.client().get("key")).isPresent();
        }
    }

    private String identity() throws IOException {
        return Files.readString(directory.resolve("data/member/kvorum.identity"));
    }

    @Test
    void dec1_decoratorsWrapExistingDataInTheirOrder() throws IOException {
        write(member(""));

        assertReads(member("b,a"));

        assertThat(plugin.events).containsExactly("close b", "close a");
        assertThat(plugin.belowA.get(0).getClass().getName()).startsWith("io.kvorum.storage.mapdb.");
        assertThat(identity()).startsWith("format=3\n").doesNotContain("decorators");
    }

    @Test
    void dec1_dec4_aPeerDecoratorWrapsOnlyTheTransportOfTheMember() {
        write(member("").setting("listen-peer-urls", "http://127.0.0.1:0").setting("peer-transport-decorators", "a"));

        assertThat(plugin.events).containsOnlyOnce("peers").contains("channel raft");
    }

    @ParameterizedTest
    @CsvSource({"b,true", "cache,false", "invert,false"})
    void dec2_imagesPassOnlyDecoratorsThatAllowThem(String inner, boolean hasImages) {
        try (Kvorum server = member("a," + inner).start()) {
            server.client().put("key", "value");
            assertThat(plugin.belowA.get(0).images().isPresent()).isEqualTo(hasImages);
        }
    }

    @Test
    void dec3_dataOpensOnlyWithTheDecoratorsThatChangedIt() throws IOException {
        write(member("invert").setting("wal-decorators", "invert"));

        assertThat(identity())
                .startsWith("format=4\n")
                .contains("\nwal-decorators=invert\nstorage-decorators=invert\n");
        assertThatThrownBy(member("a").setting("wal-decorators", "invert")::start)
                .hasMessageContainingAll(
                        "written with the byte-changing decorators [invert]",
                        "storage-decorators",
                        "replace the member");
        assertThatThrownBy(member("invert")::start)
                .hasMessageContainingAll("written with the byte-changing decorators [invert]", "wal-decorators");
        assertReads(member("a,invert,b").setting("wal-decorators", "invert"));
    }

    @Test
    void dec3_theFirstDirectoryInFormat4OpensWhole() throws IOException {
        try (InputStream packed = getClass().getResourceAsStream("/directories/c21e068e-decorated.zip")) {
            PackedDirectory.unpack(packed, directory.resolve("data"));
        }

        try (Kvorum server =
                member("invert").setting("wal-decorators", "invert").start()) {
            for (int i = 1; i <= 100; i++) {
                assertThat(server.client().get("key" + i)).contains("value" + i);
            }
        }
    }

    @Test
    void dec3_aByteChangingDecoratorCannotBeAddedToExistingData() {
        write(member(""));

        assertThatThrownBy(member("invert")::start).hasMessageContaining("written with no byte-changing decorator");
        assertReads(member(""));
    }

    @Test
    void dec3_theFilesOfAFailedFirstStartAreNotReadWithOtherDecorators() {
        assertThatThrownBy(member("broken,invert")::start).hasMessage("the decorator is broken");

        assertThatThrownBy(member("")::start).hasMessageContaining("the files that a failed startup left");
        write(member("invert"));
    }

    @Test
    void dec4_offlineToolsRunOnlyTheDecoratorsThatChangeBytes() throws IOException {
        write(member("a,invert").setting("wal-decorators", "invert"));
        String plugins = installPlugin();

        assertThat(utl("inspect", "data")).contains("was written with the storage decorator \"invert\"");
        assertThat(utl(
                        "migrate",
                        "data",
                        "--output=plain",
                        "--storage-decorators=broken",
                        "--wal-decorators=",
                        plugins))
                .isEmpty();
        assertReads(member("").dataDirectory(directory.resolve("plain")));
        assertThat(utl("migrate", "plain", "--output=again", "--wal-decorators=invert", plugins))
                .isEmpty();
        assertReads(member("").dataDirectory(directory.resolve("again")).setting("wal-decorators", "invert"));
    }

    @Test
    void aRepeatedMigrationUsesNoRevisionTwice() {
        write(member(""));
        long newest = 2;
        for (String copy : List.of("first", "second")) {
            assertThat(utl("migrate", "data", "--output=" + copy, "--storage=mapdb"))
                    .isEmpty();
            try (Kvorum server =
                    member("").dataDirectory(directory.resolve(copy)).start()) {
                long revision = server.client().put("key", copy);
                assertThat(revision).isGreaterThan(newest);
                newest = revision;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"migrate,--storage=mapdb,invert", "migrate,--wal-decorators=,''", "salvage,--storage=mapdb,invert"})
    void dec4_aCopyKeepsTheDecoratorsThatNoFlagReplaces(String command, String flag, String walDecorators)
            throws IOException {
        write(member("invert").setting("wal-decorators", "invert"));

        assertThat(utl(command, "data", "--output=copy", flag, installPlugin())).isEmpty();

        assertReads(member("invert").dataDirectory(directory.resolve("copy")).setting("wal-decorators", walDecorators));
    }

    @Test
    void dec4_aPromotedStandbyKeepsItsDecorators() throws IOException {
        String archive = directory.resolve("archive").toUri().toString();
        try (Kvorum primary = member("")
                .dataDirectory(directory.resolve("primary"))
                .setting("archive", archive)
                .start()) {
            primary.client().put("key", "value");
            try (Kvorum standby =
                    member("invert").setting("standby-of", archive).start()) {
                RangeRequest local = RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setSerializable(true)
                        .build();
                Await.until(() -> standby.client().kv().range(local).getCount() == 1, 60, "the standby's copy");
            }
        }

        assertThat(utl("promote", "data", "--force", "--output=copy", installPlugin()))
                .isEmpty();

        assertReads(member("invert").dataDirectory(directory.resolve("copy")));
    }

    @Test
    void dec4_aMigrationToEtcdDoesNotDropTheDecoratorsSilently() throws IOException {
        write(member("invert"));
        String plugins = installPlugin();

        assertThat(utl("migrate", "data", "--output=etcd", plugins))
                .contains("--storage-decorators=invert", "--bump-revision=0");
        assertThat(directory.resolve("etcd")).doesNotExist();

        assertThat(utl("migrate", "data", "--output=plain", "--storage-decorators=", plugins))
                .isEmpty();
        assertThat(utl("migrate", "plain", "--output=etcd")).isEmpty();
    }

    private String installPlugin() throws IOException {
        return new Workbench(directory).installPlugins();
    }

    private String utl(String... arguments) {
        return new Workbench(directory).utl(arguments);
    }

    @Test
    void dec5_aDecoratorThatFailsClosesWhatIsBelowIt() {
        write(member(""));

        assertThatThrownBy(member("broken,a")::start).hasMessage("the decorator is broken");

        assertThat(plugin.events).containsExactly("close a");
        assertReads(member(""));
    }

    @Test
    void mistakesInTheSelectionAreReportedTogether() {
        assertThatThrownBy(member("a,a,c")
                        .setting("storage-decorator-b-label", "x")
                        .setting("consensus", "single")
                        .setting("wal-decorators", "invert")::start)
                .hasMessageContainingAll(
                        "names \"a\" twice",
                        "there is no storage decorator named \"c\"",
                        "belongs to the storage decorator \"b\", which is not selected",
                        "does not use a write-ahead log");
    }

    @Test
    void anotherStorageIsRefusedWithTheAdviceToReplaceTheMember() {
        write(member(""));

        assertThatThrownBy(member("").plugin(new WholeFilePlugin()).setting("storage", "whole-file")::start)
                .hasMessageContainingAll("replace the member", "Only if it is the only member, convert the directory");
    }
}
