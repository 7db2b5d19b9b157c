package io.kvorum.ctl.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.cli.help.CompletionScript;
import io.kvorum.ctl.command.Catalogue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The scripts work in the shells that they are for, where these are installed. */
@Tag("slow")
final class CompletionScriptTest {
    @TempDir
    Path directory;

    /** Prints a line with what the tab key adds to each of the lines that follow the name of the script. */
    enum Shell {
        BASH("""
                source "$0"
                for line in "$@"; do
                  COMP_WORDS=($line); [[ $line == *" " ]] && COMP_WORDS+=("")
                  COMP_CWORD=$((${#COMP_WORDS[@]}-1)); _kvorumctl; echo "${COMPREPLY[*]}"
                done"""),
        FISH("""
                source $argv[1]
                for line in $argv[2..-1]
                  string join -- ' ' (complete -C "$line" | string replace -r '\\t.*' '')
                end"""),
        ZSH("""
                zmodload zsh/zpty
                zpty pty 'TERM=dumb zsh -f -i'
                zpty -w pty "PS1='READY> '; autoload -Uz compinit; compinit -u -D; source $0; echo LOADED"
                zpty -r -m pty seen '*LOADED*READY> *'
                for line in "$@"; do
                  zpty -w -n pty "$line"$'\\t\\x01typed "\\x05"; echo DONE\\n'
                  zpty -r -m pty seen '*DONE*DONE*READY> *'
                  print -r -- "$seen"
                done""");

        private final String code;

        Shell(String code) {
            this.code = code;
        }
    }

    private List<String> completed(Shell shell, String... lines) throws Exception {
        String name = shell.name().toLowerCase(Locale.ROOT);
        boolean isThere = List.of(System.getenv("PATH").split(":")).stream()
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
        assumeTrue(isThere, name + " is not installed");
        String script = new CompletionScript("kvorumctl", Catalogue.root()).text(name);
        if (shell == Shell.ZSH) {
            script += "\ntyped() { print -r -- \"<$1>\" }\n";
        }
        Path file = Files.writeString(directory.resolve("completion"), script);
        List<String> command = new ArrayList<>(List.of(name, "-c", shell.code, file.toString()));
        command.addAll(List.of(lines));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().put("HOME", directory.toString());
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        Stream<String> shown = output.replace("\r", "").lines();
        return shell == Shell.ZSH
                ? shown.filter(line -> line.startsWith("<"))
                        .map(line -> line.replaceAll("^<|>$", "").strip())
                        .toList()
                : shown.map(String::strip).toList();
    }

    /** zsh shows the whole line, the others the word. */
    @ParameterizedTest
    @EnumSource
    void commandsAndFlagsAreCompleted(Shell shell) throws Exception {
        List<String> words = completed(
                shell,
                "kvorumctl ge",
                "kvorumctl member li",
                "kvorumctl -w json mem",
                "kvorumctl endpoint status --cl",
                "kvorumctl get --write-o",
                "kvorumctl completion fi");
        List<String> expected = shell == Shell.ZSH
                ? List.of(
                        "kvorumctl get",
                        "kvorumctl member list",
                        "kvorumctl -w json member",
                        "kvorumctl endpoint status --cluster",
                        "kvorumctl get --write-out",
                        "kvorumctl completion fish")
                : List.of("get", "list", "member", "--cluster", "--write-out", "fish");
        assertThat(words).isEqualTo(expected);
    }
}
