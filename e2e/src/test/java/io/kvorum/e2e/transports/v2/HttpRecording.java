package io.kvorum.e2e.transports.v2;

import io.kvorum.e2e.fixtures.transcript.Step;
import io.kvorum.e2e.fixtures.transcript.Step.End;
import io.kvorum.e2e.fixtures.transcript.Step.Output;
import io.kvorum.e2e.fixtures.transcript.Step.Run;
import io.kvorum.e2e.fixtures.transcript.Step.Start;
import io.kvorum.e2e.fixtures.transcript.TranscriptReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What curl got from etcd 3.4.23, made ready to be asked here: other words stand in it, and waits last longer. */
final class HttpRecording {
    private static final Pattern TIME_LIMIT = Pattern.compile("-m (\\d+)");
    private static final Pattern ASIDE = Pattern.compile("(?i)(date|content-length|connection|access-control-.*):.*");

    private final List<Step> steps;
    private final Map<String, String> words = new LinkedHashMap<>();

    HttpRecording(String name) {
        steps = TranscriptReader.read("v2/" + name);
        stands("<TIME>", "<INSTANT>");
    }

    /** A word of the recording stands for something here. */
    HttpRecording stands(String recorded, String here) {
        words.put(recorded, here);
        return this;
    }

    List<Step> steps() {
        Map<String, String> ends = steps.stream()
                .filter(End.class::isInstance)
                .map(End.class::cast)
                .collect(Collectors.toMap(End::tag, end -> end.output().exit()));
        return steps.stream().map(step -> here(step, ends)).toList();
    }

    private Step here(Step step, Map<String, String> ends) {
        if (step instanceof Run run) {
            return new Run(run.line(), command(run.command()), run.input(), output(run.output()));
        }
        if (step instanceof Start start) {
            // One that gets its event ends with it; the others end when their time is over.
            boolean endless = !ends.get(start.tag()).equals("0");
            String command = TIME_LIMIT
                    .matcher(command(start.command()))
                    .replaceAll(limit -> "-m " + (endless ? 2 * Integer.parseInt(limit.group(1)) : 60));
            return new Start(start.line(), start.tag(), command, start.environment());
        }
        if (step instanceof End end) {
            return new End(end.line(), end.tag(), end.interrupted(), output(end.output()));
        }
        return step;
    }

    private String command(String recorded) {
        return here(recorded).replace("curl ", "curl -s ");
    }

    private Output output(Output recorded) {
        return new Output(here(recorded.standardOutput()), recorded.standardError(), recorded.exit());
    }

    private String here(String text) {
        String result = text;
        for (Map.Entry<String, String> word : words.entrySet()) {
            result = result.replace(word.getKey(), word.getValue());
        }
        return result;
    }

    /** Sets aside what the recording leaves out, and how header lines are ordered and spelled. */
    static UnaryOperator<String> headersInOrder() {
        return text -> {
            String plain = text.replace("\r", "");
            int end = plain.indexOf("\n\n");
            if (end < 0) {
                return plain;
            }
            return plain.substring(0, end)
                            .lines()
                            .filter(line -> !ASIDE.matcher(line).matches())
                            .map(HttpRecording::withSmallName)
                            .sorted()
                            .collect(Collectors.joining("\n"))
                    + plain.substring(end);
        };
    }

    private static String withSmallName(String header) {
        int colon = header.indexOf(": ");
        return colon < 0 ? header : header.substring(0, colon).toLowerCase(Locale.ROOT) + header.substring(colon);
    }
}
