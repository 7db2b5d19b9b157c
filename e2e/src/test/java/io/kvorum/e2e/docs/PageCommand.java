package io.kvorum.e2e.docs;

import io.kvorum.e2e.fixtures.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a page tells its readers to type: a block for a shell, or a command within a sentence.
 *
 * @param line where it stands
 * @param console whether the block shows outputs, too
 */
record PageCommand(String page, int line, boolean console, String text) {
    private static final Pattern BLOCK =
            Pattern.compile("^( *)```(\\w*)\n(.*?)^ *```$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern INLINE = Pattern.compile("`([^`]+)`");

    /** What pages tell others to run; a program that is mentioned without arguments is only a name. */
    private static final Pattern PROGRAM = Pattern.compile(
            "(?:KVORUM_JAVA_OPTS=(?:\"[^\"]*\"|\\S+)|"
                    + "(?:\\$ )?(?:etcdctl|etcdutl|(?:\\./|bin/)?kvorum(?:ctl|utl)?|curl|mvn|java|jcmd|openssl|promtool|taskset|docker"
                    + "|kubectl|systemctl|nc|redis-cli|micromamba|apt-get|ulimit|\\.ci/run|(?:benchmarks|simulation|distribution/target)/\\S+)\\s.+)",
            Pattern.DOTALL);

    /** {@link TourIT}, {@link ClusterTourIT} and {@link ProductionIT} run the blocks of these pages. */
    private static final Set<String> WALKTHROUGHS = Set.of("docs/tour.md", "docs/production.md");

    /** Written by the programs themselves: how their commands are used, with names in place of what one types. */
    private static final Set<String> REFERENCES = Set.of("commands.md", "kvorumutl.md");

    /** All of all pages, in their order, but for the blocks of the walkthroughs, which have tests of their own. */
    static List<PageCommand> all() {
        return Page.all().stream()
                .filter(page -> !REFERENCES.contains(page.file().getFileName().toString()))
                .flatMap(
                        page -> Stream.concat(blocks(page), inline(page)).sorted((one, other) -> one.line - other.line))
                .toList();
    }

    private static Stream<PageCommand> blocks(Page page) {
        List<PageCommand> found = new ArrayList<>();
        if (WALKTHROUGHS.stream().anyMatch(page.file()::endsWith)) {
            return found.stream();
        }
        Matcher block = BLOCK.matcher(page.text());
        while (block.find()) {
            String code = block.group(3).replaceAll("(?m)^" + block.group(1), "");
            boolean shell = List.of("sh", "bash", "console").contains(block.group(2));
            boolean disguised = block.group(2).equals("text")
                    && code.lines().anyMatch(line -> PROGRAM.matcher(line).matches());
            if (shell || disguised) {
                found.add(at(page, block.start(3), block.group(2).equals("console"), code.strip()));
            }
        }
        return found.stream();
    }

    private static Stream<PageCommand> inline(Page page) {
        // What remains keeps its place.
        String sentences =
                BLOCK.matcher(page.text()).replaceAll(block -> block.group().replaceAll("[^\n]", " "));
        return INLINE.matcher(sentences)
                .results()
                .filter(code -> PROGRAM.matcher(code.group(1)).matches())
                .map(code -> at(
                        page,
                        code.start(),
                        false,
                        complete(code.group(1).replace("\\|", "|").replaceAll("\\s+", " "))));
    }

    /** A sentence may name a command without its arguments, or only what the JVM of a server is given. */
    private static String complete(String text) {
        if (text.startsWith("KVORUM_JAVA_OPTS=")) {
            return text + " bin/kvorum --version";
        }
        return text.matches("(etcdctl|etcdutl|kvorum(ctl|utl)?)( [a-z][a-z-]*)+") ? text + " --help" : text;
    }

    private static PageCommand at(Page page, int position, boolean console, String text) {
        String name = Page.ROOT.relativize(page.file()).toString().replace('\\', '/');
        int line = (int) page.text().substring(0, position).lines().count();
        return new PageCommand(name, Math.max(1, line), console, text);
    }

    /** The same command with what it needs to be run here. */
    PageCommand with(String newText) {
        return new PageCommand(page, line, console, newText);
    }

    @Override
    public String toString() {
        return page + ":" + line + " " + text.lines().findFirst().orElse("");
    }
}
