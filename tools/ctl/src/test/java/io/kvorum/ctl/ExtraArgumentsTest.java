package io.kvorum.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.cli.Command;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.cli.Parser;
import io.kvorum.ctl.command.Catalogue;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command refuses an argument that it would not use. No command has a usable endpoint, so none connects. */
final class ExtraArgumentsTest {
    /** Each command with all the arguments that it takes. */
    private static final List<String> FULL = commands("""
            alarm disarm, alarm list, auth disable, auth enable, auth status, check datascale, check perf, compaction 1,
            completion bash, defrag, del a b --range, downgrade cancel, downgrade enable 3.6, downgrade validate 3.6, du a,
            elect a b, endpoint hashkv, endpoint health, endpoint status, get a b, lease grant 1, lease keep-alive 1, lease list,
            lease revoke 1, lease timetolive 1, make-mirror a, member add a --peer-urls=u, member list, member promote 1,
            member remove 1, member update 1 --peer-urls=u, move-leader 1, options, put a b, role add a, role delete a,
            role get a, role grant-permission r read a b, role list, role revoke-permission r a b, shell, snapshot save a, top,
            txn, undelete a --yes, user add a:b, user delete a, user get a, user grant-role a b, user list, user passwd a,
            user revoke-role a b, version, watch a b, watch --interactive""");

    private static final List<String> UNLIMITED = commands("help, lock, member leave");

    private static final List<String> FULL_V2 = commands("""
            auth disable, auth enable, backup, cluster-health, get a, ls a, member add a b, member list, member remove a,
            member update a b, mk a b, mkdir a, rm a, rmdir a, role add a, role get a, role grant a, role list, role remove a,
            role revoke a, set a b, setdir a, update a b, updatedir a, user add a, user get a, user grant a, user list,
            user passwd a, user remove a, user revoke a, watch a""");

    private record Result(int status, String output) {}

    @Test
    void theListsCoverEveryCommand() {
        Command root = Catalogue.root();

        assertThat(Stream.concat(FULL.stream(), UNLIMITED.stream()).map(line -> command(root, line)))
                .containsAll(leaves(root).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kvorumctl", "etcdctl"})
    void oneArgumentTooManyIsRefused(String program) {
        Command root = Catalogue.root();
        assertThat(FULL)
                .filteredOn(line ->
                        program.equals("kvorumctl") || !command(root, line).extra())
                .allSatisfy(line -> {
                    Result refused = v3(program, line + " extra");
                    assertThat(refused.output()).as(line).containsPattern("^Error: .*arg");
                    assertThat(refused.status()).as(line).isEqualTo(line.startsWith("completion") ? 1 : 128);
                    assertThat(v3(program, line).output()).as(line).doesNotContainPattern("^Error: .*arg");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"kvorumctl", "etcdctl"})
    void oneArgumentTooManyForAV2CommandIsRefused(String program) {
        assertThat(FULL_V2).allSatisfy(line -> {
            Result refused = v2(program, line + " extra");
            assertThat(refused.status()).as(line).isOne();
            assertThat(refused.output()).as(line).containsPattern("too many arguments|Provide a");
            assertThat(v2(program, line).output()).as(line).doesNotContainPattern("too many arguments|Provide a");
        });
    }

    @Test
    void theErrorHasAHintButNotTheArgumentWhichMayBeASecret() {
        assertThat(v3("etcdctl", "put password correct horse").output())
                .contains("quotes")
                .doesNotContain("horse");
        assertThat(v3("etcdctl", "endpoint health http://other:2379").output()).contains("--endpoints");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "endpoint health --insecure-skip-tls-verify true",
                "put a b --prev-kv true",
                "member list ",
                "watch a b -- echo c d",
                "lock a echo b c",
                "member leave a b c"
            })
    void argumentsThatChangeNothingOrAreUsedAreAccepted(String line) {
        assertThat(v3("kvorumctl", line).output()).contains("unsupported output format");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"endpoint health --cluster false", "put a b true", "put a --prev-kv true b", "put a -- b c"})
    void argumentsThatOnlyResembleThoseAreRefused(String line) {
        assertThat(v3("kvorumctl", line).output()).contains("too many arguments");
    }

    @Test
    void anUnknownSubcommandFailsButAGroupAlonePrintsItsUsage() {
        assertThat(v3("etcdctl", "auth enabel").status()).isOne();
        assertThat(v3("etcdctl", "snapshot status backup.db"))
                .returns(1, Result::status)
                .extracting(Result::output)
                .asString()
                .contains("etcdutl snapshot status");
        assertThat(v2("etcdctl", "auth enabel")).isEqualTo(new Result(3, "No help topic for 'enabel'\n"));
        assertThat(v3("etcdctl", "auth").status()).isZero();
        assertThat(v3("etcdctl", "auth help")).isEqualTo(v3("etcdctl", "auth"));
        assertThat(v2("etcdctl", "auth").status()).isZero();
    }

    @Test
    void aV2ReadWithAnUnknownFormatFails() {
        assertThat(run("etcdctl", "--endpoints=http://127.0.0.1:0 --no-sync -o yaml get a", Map.of("ETCDCTL_API", "2")))
                .isEqualTo(new Result(1, "Unsupported output format: yaml\n"));
    }

    private static List<String> commands(String list) {
        return List.of(list.split(",\\s"));
    }

    private static Command command(Command root, String line) {
        return Parser.choose(root, List.of(line.split(" "))).command();
    }

    private static Stream<Command> leaves(Command command) {
        return command.commands().isEmpty()
                ? Stream.of(command)
                : command.commands().stream().flatMap(ExtraArgumentsTest::leaves);
    }

    private static Result v3(String program, String line) {
        return run(program, "--endpoints= --write-out=none " + line, Map.of());
    }

    private static Result v2(String program, String line) {
        return run(program, "--endpoints=none " + line, Map.of("ETCDCTL_API", "2"));
    }

    private static Result run(String program, String line, Map<String, String> environment) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        Output out = Output.standard(both);
        int status = Program.run(new Invocation(
                program,
                List.of(line.split(" ", -1)),
                environment,
                Path.of(""),
                InputStream.nullInputStream(),
                out,
                Output.error(both, out),
                new NoProcess()));
        return new Result(status, both.toString(UTF_8));
    }
}
