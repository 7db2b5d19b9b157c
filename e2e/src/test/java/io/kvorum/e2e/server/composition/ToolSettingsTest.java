package io.kvorum.e2e.server.composition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code kvorumutl} takes the storage, the log and their decorators from the member's file, variables and flags (DEC-4). */
@Tag("slow")
final class ToolSettingsTest {
    private static Workbench bench;
    private static String plugins;

    @BeforeAll
    static void write(@TempDir Path directory) throws IOException {
        bench = new Workbench(directory);
        plugins = bench.installPlugins();
        Kvorum.Builder member = sealed("data", "a")
                .setting("archive", directory.resolve("archive").toUri().toString());
        try (Kvorum server = member.start()) {
            Workbench.write(server);
        }
        Files.writeString(directory.resolve("member.yml"), """
                name: real
                data-dir: real.etcd
                wal-dir: real.wal
                listen-client-urls: https://127.0.0.1:0
                sealing-keys: a
                """ + "plugin-dir: " + directory.resolve("plugins") + "\n");
    }

    private static Kvorum.Builder sealed(String name, String keys) {
        return bench.member(name).setting("sealing-keys", keys);
    }

    private static String identity(String name) throws IOException {
        return Files.readString(bench.directory().resolve(name + "/member/kvorum.identity"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"flag", "variable", "file"})
    void everySourceOpensAndCreatesADirectory(String source) throws IOException {
        String flag = switch (source) {
            case "flag" -> "--sealing-keys=a";
            case "file" -> "--config-file=member.yml";
            default -> "--timeout=10s";
        };
        String second = source.equals("file") ? "--timeout=10s" : plugins;
        Map<String, String> variables =
                source.equals("variable") ? Map.of("KVORUM_SEALING_KEYS", "a", "ETCD_WAL_DIR", "real.wal") : Map.of();

        assertThat(bench.utl(variables, "hashkv", "data", flag, second)).isEmpty();
        assertThat(bench.utl(variables, "archive", "restore", "archive", "--data-dir=" + source, flag, second))
                .isEmpty();

        assertThat(identity(source)).contains("\nwal-decorators=sealing\nstorage-decorators=sealing\n");
        assertThat(bench.filesWithMark(source)).isEmpty();
        assertThat(Path.of("real.wal")).doesNotExist();
    }

    @Test
    void aRestoreTakesTheListsOfDecorators() throws IOException {
        Map<String, String> variables = Map.of("KVORUM_WAL_DECORATORS", "invert");
        assertThat(bench.utl(
                        variables,
                        "archive",
                        "restore",
                        "archive",
                        "--data-dir=listed",
                        "--storage-decorators",
                        "a,invert",
                        plugins))
                .isEmpty();
        assertThat(bench.filesWithMark("listed")).isEmpty();
        Workbench.assertReads(
                bench.member("listed").setting("storage-decorators", "invert").setting("wal-decorators", "invert"));
    }

    @Test
    void theSettingOfADecoratorThatIsNotSelectedStopsARestoreButNotARead() {
        Map<String, String> key = Map.of("KVORUM_STORAGE_DECORATOR_INVERT_LABEL", "x", "KVORUM_SEALING_KEYS", "a");
        assertThat(bench.utl(key, "archive", "restore", "archive", "--data-dir=refused", plugins))
                .contains("\"invert\", which is not selected by --storage-decorators");
        assertThat(bench.directory().resolve("refused")).doesNotExist();
        assertThat(bench.utl(key, "hashkv", "data", plugins)).isEmpty();
    }

    @Test
    void migrateRemovesAddsAndKeepsDecorators() throws IOException {
        assertThat(bench.utl(
                        "migrate",
                        "data",
                        "-o",
                        "plain",
                        "--sealing-keys=a",
                        "--storage-decorators=",
                        "--wal-decorators=",
                        plugins))
                .isEmpty();
        assertThat(identity("plain")).doesNotContain("decorators");

        assertThat(bench.utl(
                        "migrate", "plain", "-o", "added", "--sealing-keys=b", "--storage-decorators=invert", plugins))
                .isEmpty();
        assertThat(identity("added")).contains("\nstorage-decorators=invert,sealing\n");

        Map<String, String> observer = Map.of("KVORUM_STORAGE_DECORATORS", "a");
        assertThat(bench.utl(observer, "migrate", "added", "-o", "rotated", "--sealing-keys=cb", plugins))
                .isEmpty();
        assertThat(bench.filesWithMark("rotated")).isEmpty();
        Workbench.assertReads(sealed("rotated", "c").setting("storage-decorators", "invert"));
    }

    @Test
    void dec7_salvageStopsAtAMissingKey() {
        assertThat(bench.utl("salvage", "data", "-o", "salvaged", "--sealing-keys=b", plugins))
                .startsWith("1: ")
                .contains("key a is not in --sealing-keys");
        assertThat(bench.directory().resolve("salvaged")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--sealing-key", "--listen-client-urls", "--archive"})
    void otherFlagsAreStillUnknown(String flag) {
        assertThat(bench.utl("hashkv", "data", flag + "=a", plugins)).contains("unknown flag: " + flag);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_CONFIG_FILE=missing.yml",
                "ETCD_CONFIG_FILE=etcd.conf",
                "ETCD_CONFIG_FILE=etcd.yml",
                "ETCD_STORAGE=s3 ETCD_WAL=/var/lib/etcd/member/wal",
                "ETCD_MAX_REQUEST_BYTES=1073741824",
                "ETCD_PORT=tcp://10.0.0.1:2379 ETCD_SERVICE_HOST=10.0.0.1 ETCD_CONF_FILE=etcd.yaml ETCD_ROOT_PASSWORD="
                        + " ETCD_ON_K8S=yes ETCD_LISTEN_CLIENT_URLS=https://etcd:2379 ETCD_CERT_FILE=missing.pem"
            })
    void theVariablesOfEtcdAndItsScriptsDoNotStopARestore(String assignments, @TempDir Path files) throws IOException {
        Files.writeString(
                files.resolve("etcd.conf"), "# TLS encryption is off\nETCD_NAME=one\nETCD_DATA_DIR=/var/lib/etcd\n");
        Files.writeString(files.resolve("etcd.yml"), "name: one\nkey-that-etcd-ignores: 1\n");
        Map<String, String> variables = Stream.of(assignments.split(" "))
                .map(assignment -> assignment.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        variables.computeIfPresent(
                "ETCD_CONFIG_FILE", (name, file) -> files.resolve(file).toString());

        assertThat(bench.utl(variables, "archive", "restore", "archive", "--data-dir=" + files.resolve("new")))
                .isEmpty();
    }

    @Test
    void anInheritedFileThatMayNameAKeyIsNotIgnored(@TempDir Path files) throws IOException {
        String[] restore = {"archive", "restore", "archive", "--data-dir=" + files.resolve("new"), plugins};
        Path misspelt = Files.writeString(files.resolve("misspelt.yml"), "sealing-key: a\n");
        Map<String, String> missing = Map.of("KVORUM_CONFIG_FILE", files + "/missing.yml");

        assertThat(bench.utl(Map.of("ETCD_CONFIG_FILE", misspelt.toString()), restore))
                .contains("did you mean --sealing-keys?");
        assertThat(bench.utl(Map.of("ETCD_CONFIG_FILE", files.toString()), restore))
                .contains("error loading config file");
        assertThat(bench.utl(missing, restore)).contains("error loading config file");
        assertThat(bench.utl(missing, "hashkv", "data", "--sealing-keys=a", plugins))
                .isEmpty();

        Map<String, String> valid = Map.of(
                "ETCD_CONFIG_FILE", bench.directory().resolve("member.yml").toString());
        assertThat(bench.utl(valid, restore)).isEmpty();
        assertThat(files.resolve("new/member/kvorum.identity")).content().contains("storage-decorators=sealing");
    }

    @Test
    void aTemporaryDirectoryGetsTheDecoratorsButNotTheStorageOfTheMember() {
        assertThat(bench.utl(Map.of("KVORUM_STORAGE", "memory"), "archive", "verify", "archive"))
                .isEmpty();
        assertThat(bench.utl(Map.of("KVORUM_ENCRYPTION_KEYSET", "missing.json"), "archive", "verify", "archive"))
                .contains("cannot read the keyset");
    }

    @Test
    void migrateDoesNotWriteForEtcdWhileAVariableNamesAKey() {
        assertThat(bench.utl("archive", "restore", "archive", "--data-dir=unsealed"))
                .isEmpty();

        assertThat(bench.utl(Map.of("KVORUM_SEALING_KEYS", "a"), "migrate", "unsealed", "-o", "etcd", plugins))
                .contains("variables select a decorator");
        assertThat(bench.directory().resolve("etcd")).doesNotExist();
        assertThat(bench.utl(Map.of("KVORUM_STORAGE_DECORATORS", "a"), "migrate", "unsealed", "-o", "etcd", plugins))
                .isEmpty();
    }

    @Test
    void aFileThatTheServerWouldRefuseIsNotIgnored() throws IOException {
        Files.writeString(bench.directory().resolve("misspelt.yml"), "sealing-key: a\n");
        assertThat(bench.utl("archive", "restore", "archive", "--data-dir=typo", "--config-file=misspelt.yml", plugins))
                .contains("did you mean --sealing-keys?");
    }
}
