package io.kvorum.server.config.source;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Parses a configuration file, and explains syntax errors without quoting it, because any value may be a secret. */
record YamlText(String file, Findings findings) {
    /** The parts of the library's messages that quote nothing from the file. */
    private static final Pattern WITHOUT_QUOTE =
            Pattern.compile("\\w+ \\w+ are not allowed( here)?|could not find expected ':'"
                    + "|found (unexpected end of stream|undefined alias|unknown escape character|character)"
                    + "|expected (<block end>|',' or '.'|a mapping)|it is nested too deeply|it contains no settings.*");

    /** Line breaks in YAML 1.1, which etcd reads. In YAML 1.2 a comment would continue past them, and hide the next setting. */
    private static final Pattern FORMER_LINE_BREAK = Pattern.compile("[\\x{85}\\p{Zl}\\p{Zp}]");

    /** Decodes a file by its byte order mark, or as UTF-8. */
    static String decode(byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        new YamlUnicodeReader(new ByteArrayInputStream(content)).transferTo(text);
        return text.toString();
    }

    /** The settings; empty if there are none. Errors are reported to the findings. */
    Optional<MappingNode> read(String text) {
        try {
            return settings(text);
        } catch (YamlEngineException | IllegalArgumentException wrong) {
            findings.refuse("error loading config file " + file + ": " + errorMessage(wrong, text));
            return Optional.empty();
        }
    }

    /** Reads the only document. Empty ones may follow it. */
    private Optional<MappingNode> settings(String text) {
        Iterator<Node> documents =
                new BoundedComposer(FORMER_LINE_BREAK.matcher(text).replaceAll("\n"));
        if (!documents.hasNext()) {
            return Optional.empty();
        }
        Node first = documents.next();
        if (hasMore(documents)) {
            findings.refuse("error loading config file " + file
                    + ": it contains more than one YAML document; remove the --- line between them");
        }
        if (first instanceof MappingNode settings) {
            return Optional.of(settings);
        }
        if (Tag.NULL.equals(first.getTag())) {
            return Optional.empty();
        }
        throw new YamlEngineException(
                "it contains no settings; write each as \"name: value\", with a space after the colon");
    }

    private static boolean hasMore(Iterator<Node> documents) {
        try {
            while (documents.hasNext()) {
                if (!Tag.NULL.equals(documents.next().getTag())) {
                    return true;
                }
            }
            return false;
        } catch (YamlEngineException broken) {
            return true;
        }
    }

    private static String errorMessage(RuntimeException wrong, String text) {
        String line = "";
        String problem = String.valueOf(wrong.getMessage());
        if (wrong instanceof MarkedYamlEngineException marked
                && marked.getProblemMark().isPresent()) {
            line = "line " + (marked.getProblemMark().get().getLine() + 1) + ": ";
            problem = marked.getProblem();
        }
        Matcher safe = WITHOUT_QUOTE.matcher(problem);
        String cause = safe.lookingAt()
                ? safe.group().replace("found character", "found character that cannot start a value")
                : "invalid YAML";
        String remedy = problem.contains("TAB")
                ? "; use spaces, not tabs"
                : line.isEmpty()
                        ? ""
                        : "; check the indentation, and put a value with special characters in single quotes";
        return line + cause + remedy + invisibleHint(text);
    }

    private static String invisibleHint(String text) {
        if (text.indexOf('\0') >= 0) {
            return "; it contains NUL bytes, so it is probably UTF-16 without a byte order mark; save it as UTF-8";
        }
        Matcher invisible = GivenValues.INVISIBLE.matcher(text);
        return invisible.find()
                ? "; line " + text.substring(0, invisible.end()).lines().count() + " contains the invisible character "
                        + Secrets.escaped(invisible.group())
                : "";
    }
}
