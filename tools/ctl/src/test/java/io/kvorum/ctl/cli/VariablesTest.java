package io.kvorum.ctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Output;
import io.kvorum.cli.Parser;
import io.kvorum.cli.Surroundings;
import io.kvorum.cli.Variables;
import io.kvorum.ctl.command.Catalogue;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Flags from the environment (T18–T29). */
final class VariablesTest {
    private final Output out = Output.standard(new ByteArrayOutputStream());

    private CommandLine get(String program, String... flags) {
        Parser.Chosen chosen = Parser.choose(Catalogue.root(), List.of("get", "foo"));
        List<String> words = new java.util.ArrayList<>(chosen.rest());
        words.addAll(List.of(flags));
        CommandLine line = Parser.parse(chosen.command(), words);
        Surroundings none = (Surroundings) Proxy.newProxyInstance(
                VariablesTest.class.getClassLoader(), new Class<?>[] {Surroundings.class}, (proxy, method, given) -> {
                    throw new UnsupportedOperationException(method.getName());
                });
        Variables.apply(
                line,
                new Invocation(
                        program,
                        words,
                        Map.of("ETCDCTL_ENDPOINTS", "a:1,b:2"),
                        Path.of(""),
                        new ByteArrayInputStream(new byte[0]),
                        out,
                        out,
                        none));
        return line;
    }

    @Test
    void aVariableStandsForItsFlag() {
        assertThat(get("kvorumctl").list("endpoints")).containsExactly("a:1", "b:2");
    }

    /** T27 */
    @Test
    void t27_whatIsTypedCountsMoreButEtcdctlRefusesBoth() {
        assertThat(get("kvorumctl", "--endpoints=c:3").list("endpoints")).containsExactly("c:3");
        assertThatThrownBy(() -> get("etcdctl", "--endpoints=c:3")).isInstanceOf(Failure.class);
    }
}
