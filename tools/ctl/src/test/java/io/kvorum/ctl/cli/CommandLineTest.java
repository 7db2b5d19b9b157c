package io.kvorum.ctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Parser;
import io.kvorum.cli.Usage;
import io.kvorum.ctl.command.Catalogue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which command and which flags a line means (T1–T7). */
final class CommandLineTest {
    private static CommandLine parse(String line) {
        Parser.Chosen chosen = Parser.choose(Catalogue.root(), List.of(line.split(" ")));
        return Parser.parse(chosen.command(), chosen.rest());
    }

    @Test
    void t1_flagsStandAnywhereBeforeTheDashes() {
        CommandLine line = parse("-w json get --limit 3 foo --prefix -- --y");
        assertThat(line.command().path()).isEqualTo("etcdctl get");
        assertThat(line.words()).containsExactly("foo", "--y");
        assertThat(line.text("write-out")).isEqualTo("json");
        assertThat(line.number("limit")).isEqualTo(3);
        assertThat(line.isOn("prefix")).isTrue();
        assertThat(line.separated()).containsExactly("--y");
    }

    @ParameterizedTest
    @CsvSource({"-wjson", "-w=json", "--write-out=json", "--write-out json"})
    void t1_valuesAreGivenInFourWays(String flag) {
        assertThat(parse("get " + flag + " foo").text("write-out")).isEqualTo("json");
    }

    @Test
    void t2_beginningsOfNamesWillDo() {
        assertThat(parse("mem li").command().path()).isEqualTo("etcdctl member list");
        assertThat(Parser.choose(Catalogue.root(), List.of("e")).word()).isEqualTo("e");
    }

    @Test
    void t2_anAddedCommandLeavesTheAbbreviationsOfEtcdctlIntact() {
        assertThat(parse("u list").command().path()).isEqualTo("etcdctl user list");
        assertThat(parse("un /prod").command().name()).isEqualTo("undelete");
    }

    /** T3: {@code -d} is a flag of all commands. */
    @Test
    void t3_aValueWithADashIsAFlag() {
        CommandLine line = parse("put k -dash");
        assertThat(line.words()).containsExactly("k");
        assertThat(line.text("discovery-srv")).isEqualTo("ash");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get --nosuch x|unknown flag: --nosuch",
                "get -x|unknown shorthand flag: 'x' in -x",
                "get --limit|flag needs an argument: --limit",
                "get -w|flag needs an argument: 'w' in -w",
                "get ---x|bad flag syntax: ---x",
                "get --limit=x|invalid argument \"x\" for \"--limit\" flag: strconv.ParseInt: parsing \"x\": invalid syntax",
                "get --prefix=x|invalid argument \"x\" for \"--prefix\" flag: strconv.ParseBool: parsing \"x\": invalid syntax"
            })
    void t6_whatIsWrongIsNamedAsByEtcdctl(String line, String message) {
        assertThatThrownBy(() -> parse(line)).hasMessage(message);
    }

    /** An unknown flag is taken for one with a value, so that the command is another one. */
    @Test
    void theCommandIsTheFirstWordThatNoFlagTakes() {
        Parser.Chosen chosen = Parser.choose(Catalogue.root(), List.of("--nosuchflag", "get", "foo"));
        assertThat(chosen.word()).isEqualTo("foo");
    }

    /** Under the name etcdctl there is nothing that etcdctl does not have. */
    @Test
    void ownFlagsAreUnknownToScriptsOfEtcdctl() {
        Command root = Catalogue.root();
        Command put = Parser.choose(root, List.of("put")).command();
        assertThat(Usage.usage(put, "kvorumctl")).contains("--from-file");
        root.keepOnlyEtcdctl();
        assertThat(Usage.usage(put, "etcdctl")).doesNotContain("--from-file");
    }
}
