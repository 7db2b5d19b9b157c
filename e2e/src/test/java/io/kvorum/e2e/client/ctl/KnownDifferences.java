package io.kvorum.e2e.client.ctl;

import io.kvorum.e2e.fixtures.transcript.Step;
import io.kvorum.e2e.fixtures.transcript.Step.Run;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Steps of a recording that leave something else here, with the reason: {@code 01-kv 123,150 why}. One that begins with "sometimes" may
 * be missing.
 */
final class KnownDifferences {
    private static final String SOMETIMES = "sometimes ";

    private final String transcript;
    private final Map<Integer, String> reasons = new TreeMap<>();

    private KnownDifferences(String transcript) {
        this.transcript = transcript;
    }

    /** Those of this program and this server. */
    static KnownDifferences of(String transcript) throws IOException {
        return of("v3.7/known-differences", transcript);
    }

    /** Those that a list of the transcripts has. */
    static KnownDifferences of(String file, String transcript) throws IOException {
        KnownDifferences known = new KnownDifferences(transcript);
        try (InputStream list = KnownDifferences.class.getResourceAsStream("/transcripts/" + file + ".txt")) {
            for (String line : new String(list.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                String[] words = line.split(" ", 3);
                if (words[0].equals(transcript)) {
                    for (String number : words[1].split(",")) {
                        known.reasons.put(Integer.valueOf(number), words[2]);
                    }
                }
            }
        }
        return known;
    }

    /** Follows a recorded put that is refused here with the put that etcdctl made of it, so that later steps see the recorded data. */
    static Stream<Step> withRecordedEffect(Step step) {
        return step instanceof Run run
                        && List.of("etcdctl put a b c", "etcdctl put kk vv extra")
                                .contains(run.command())
                ? Stream.of(step, new Run(run.line(), run.command().replaceFirst(" \\S+$", ""), "", run.output()))
                : Stream.of(step);
    }

    /** Fails for a difference that is not known, and for a known one that is gone. */
    void compare(Map<Integer, String> found) {
        StringBuilder problems = new StringBuilder();
        TreeSet<Integer> lines = new TreeSet<>(reasons.keySet());
        lines.addAll(found.keySet());
        for (int line : lines) {
            if (!reasons.containsKey(line)) {
                problems.append("\n=== ")
                        .append(transcript)
                        .append(' ')
                        .append(line)
                        .append(": ")
                        .append(found.get(line));
            } else if (!found.containsKey(line) && !reasons.get(line).startsWith(SOMETIMES)) {
                problems.append("\n=== ").append(transcript).append(' ').append(line);
                problems.append(" differs no longer: take it out of the list of known differences");
            }
        }
        if (!problems.isEmpty()) {
            throw new AssertionError(problems.toString());
        }
    }
}
