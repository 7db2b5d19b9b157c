package io.kvorum.e2e.client.ctl;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sets aside, on both sides, what differs from run to run: sizes, times and indexes of servers, the order of answers that come at once,
 * and the wording of help texts, of which only names, types and initial values count (T357).
 */
final class Calm {
    private static final Pattern LOG = Pattern.compile("(?m)^(<RETRY_LOG .*>|\\{\"level\":.*)\n");
    private static final Pattern FLAG = Pattern.compile(
            "\\s+(-\\w, )?--([a-z-]+)(?: (string|strings|int|uint|duration))?\\s{3}.*?( \\(default \\S+\\))?");
    private static final Pattern COMMAND = Pattern.compile("  ([a-z-]+) {1,}\\S.*");
    private static final Pattern MEMBER_LINE =
            Pattern.compile("(?m)^(.*started(?:,| │) .*http://.*|http://.*|│ (?:http://)?127.*)$");
    private static final Pattern MEMBER_FIELDS =
            Pattern.compile("\"ID\" : \\S+\n\"Name\"(?:.*\n)+?\"IsLearner\" : (?:true|false)");
    private static final Pattern MEMBER_JSON = Pattern.compile("(?<=[\\[,])\\{\"ID\":[^{}]*}");
    private static final Pattern HEALTH_JSON = Pattern.compile("\\{\"endpoint\":[^{}]*}");
    private static final Pattern HEALTH_FIELDS = Pattern.compile("\"Endpoint\" : .*\n\"Health\".*\n.*\n\"Error\" : .*");
    private static final Pattern INITIAL_URL = Pattern.compile("n\\d=http://[0-9.:]+");
    private static final Pattern SIZE = Pattern.compile("\\d+(\\.\\d)? [kMGT]?B\\b");
    private static final Pattern TOOK = Pattern.compile("\\d+(\\.\\d+)?(µs|ms|s)\\b");

    private Calm() {}

    /** Without log lines (T10). */
    static String withoutLog(String errors) {
        return LOG.matcher(errors).replaceAll("");
    }

    static String text(String text) {
        if (text.contains("Usage:") || text.contains("passed to any command:")) {
            return help(text);
        }
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\n", -1)) {
            String calm = line(line);
            // How often a lease was renewed until something happened is a matter of time.
            boolean isRenewal = line.contains("keepalived") || line.endsWith("\"TTL\":6}");
            if (!isRenewal || lines.isEmpty() || !lines.get(lines.size() - 1).equals(calm)) {
                lines.add(calm);
            }
        }
        if (text.contains("healthy: ") || text.contains("member[http:")) {
            Collections.sort(lines);
        }
        return members(String.join("\n", lines));
    }

    /** Members are in the order of their ids, which are others here: they are put in that of their addresses. */
    private static String members(String text) {
        String sorted = sorted(text, MEMBER_LINE, "\n");
        sorted = sorted(sorted, MEMBER_FIELDS, "\n\n");
        sorted = sorted(sorted, MEMBER_JSON, ",");
        sorted = sorted(sorted, HEALTH_JSON, ",");
        sorted = sorted(sorted, HEALTH_FIELDS, "\n\n");
        return sorted(sorted, INITIAL_URL, ",");
    }

    /** Puts what matches into the order of its first address. */
    private static String sorted(String text, Pattern pattern, String separator) {
        Matcher match = pattern.matcher(text);
        List<String> found = new ArrayList<>();
        int begin = -1;
        int end = -1;
        while (match.find()) {
            begin = begin < 0 ? match.start() : begin;
            end = match.end();
            found.add(match.group());
        }
        if (found.size() < 2 || !text.substring(begin, end).equals(String.join(separator, found))) {
            return text;
        }
        found.sort(Comparator.comparing((String member) -> member.replaceAll("(?s).*?(127[0-9.]+:\\d+).*", "$1")));
        return text.substring(0, begin) + String.join(separator, found) + text.substring(end);
    }

    private static String line(String line) {
        if (line.indexOf('─') >= 0) {
            return line.replaceAll("─+", "─");
        }
        String calm = line;
        if (line.indexOf('│') >= 0) {
            calm = TOOK.matcher(line.replaceAll(" +", " ")).replaceAll("1s");
        }
        if (calm.contains("3.7.1, 3.7.0") || calm.contains("3.7.1 │ 3.7.0")) {
            calm = SIZE.matcher(calm).replaceAll("1 kB").replaceAll("\\d+%", "1%");
            calm = calm.replaceAll(
                    "(true|false)((?:,| │) (?:true|false)(,| │)) \\d+\\3 \\d+\\3 \\d+", "$1$2 1$3 1$3 1");
        }
        // The text is the server's, with a blank at its end or not.
        return calm.replaceAll("(alarm:[A-Z]+) (?=[,\"])", "$1")
                // T12: these messages pad a short ID with spaces.
                .replaceAll("(^Member| cluster) +(?=[0-9a-f]+\\b)", "$1 ")
                .replaceAll("remaining\\(4\\d\\ds\\)", "remaining(499s)")
                .replaceAll("(?<=\"ttl\":|\"TTL\" : )4\\d\\d\\b", "499")
                .replace("\"Key\" : \"foo2\"", "\"Key\" : \"name\"")
                .replace("[foo2 name]", "[name foo2]")
                .replace("[\"Zm9vMg==\",\"bmFtZQ==\"]", "[\"bmFtZQ==\",\"Zm9vMg==\"]");
    }

    private static String help(String text) {
        List<String> facts = new ArrayList<>();
        boolean isDescription = !text.startsWith("Error: ");
        for (String line : text.split("\n")) {
            isDescription &= !line.startsWith("Usage:") && !line.startsWith("The following options");
            if (isDescription) {
                continue;
            }
            Matcher flag = FLAG.matcher(line);
            Matcher command = COMMAND.matcher(line);
            if (line.startsWith("Error: ") || line.startsWith("Usage:") || line.startsWith("Use \"")) {
                facts.add(line);
            } else if (flag.matches()) {
                facts.add(flag.group(1) + flag.group(2) + " " + flag.group(3) + " " + flag.group(4));
            } else if (command.matches() && !command.group(1).equals("etcdctl")) {
                facts.add(command.group(1));
            }
        }
        return String.join("\n", facts);
    }
}
