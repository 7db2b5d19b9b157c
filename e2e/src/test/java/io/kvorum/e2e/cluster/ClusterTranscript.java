package io.kvorum.e2e.cluster;

import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.e2e.fixtures.transcript.Comparison;
import io.kvorum.e2e.fixtures.transcript.ProcessLauncher;
import io.kvorum.e2e.fixtures.transcript.Step.Output;
import io.kvorum.e2e.fixtures.transcript.Step.Run;
import io.kvorum.e2e.fixtures.transcript.TranscriptRunner;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs commands that were recorded with three members of etcd against a cluster of Kvorum. Ports and ids are different
 * here, and so are orders that follow from ids, sizes, versions and durations: these are set aside on both sides before
 * lines are compared.
 */
final class ClusterTranscript {
    private static final Pattern WORD = Pattern.compile("(?<=:)1[3-9]\\d{3}\\b|<[A-Z_0-9]+_ENDPOINT>");
    private static final Pattern ID = Pattern.compile("<(MEMBER|CLUSTER)[^>]*>");
    private static final Pattern PRINTED_LOG = Pattern.compile("(?m)^\\{\"level\":\"warn\".*}\n");
    private static final Pattern INITIAL_CLUSTER = Pattern.compile("ETCD_INITIAL_CLUSTER=\"(.*)\"");
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final TranscriptRunner runner;
    private final Supplier<MemberListResponse> members;
    private final Map<String, String> words = new HashMap<>();
    private final Map<String, String> ids = new HashMap<>();

    /**
     * @param folder for the output of commands
     * @param members requests the current member list
     * @param endpoints what commands without {@code --endpoints} get
     */
    ClusterTranscript(Path folder, Supplier<MemberListResponse> members, String endpoints) {
        this.members = members;
        Comparison comparison = new Comparison(
                this::here,
                ClusterTranscript::lines,
                errors -> PRINTED_LOG.matcher(errors).replaceAll(""));
        runner = new TranscriptRunner(new ProcessLauncher(folder), comparison, () -> 0)
                .endpoints(endpoints)
                .variable("ETCDCTL_API", "3");
    }

    /** A recorded port, or another word in the recording, stands for something here. */
    ClusterTranscript stands(String recorded, String here) {
        words.put(recorded, here);
        return this;
    }

    /** Runs one recorded command and compares. */
    void run(Run step) {
        runner.verify(step, printed(step));
    }

    /** Runs a command that may have to wait for members to be connected long enough, until it succeeds; then compares. */
    void runUntilItSucceeds(Run step) {
        Output[] last = new Output[1];
        Await.until(PATIENCE, () -> step.command() + " succeeds; it printed " + last[0], () -> {
            last[0] = printed(step);
            return last[0].exit().equals("0");
        });
        runner.verify(step, last[0]);
    }

    private Output printed(Run step) {
        learn();
        Output printed = runner.execute(step);
        learn();
        return printed;
    }

    /** Members that exist now, by the place of their port in the recording; those that are gone are remembered. Needs a
     * majority. */
    void learn() {
        MemberListResponse list;
        try {
            list = members.get();
        } catch (StatusRuntimeException withoutMajority) {
            return;
        }
        ids.put("<CLUSTER-ID-HEX>", Long.toHexString(list.getHeader().getClusterId()));
        ids.put("<CLUSTER_ID_DEC>", Long.toUnsignedString(list.getHeader().getClusterId()));
        for (Member member : list.getMembersList()) {
            String url = member.getPeerURLs(member.getPeerURLsCount() - 1);
            String port = url.substring(url.lastIndexOf(':') + 1);
            words.forEach((recorded, here) -> {
                if (here.equals(port) && recorded.matches("1\\d{4}")) {
                    int number = recorded.equals("16390") ? 6 : recorded.charAt(1) - '2';
                    ids.put("<MEMBER-ID-%04d>".formatted(number), Long.toHexString(member.getID()));
                    ids.put("<MEMBER_ID_" + number + "_DEC>", Long.toUnsignedString(member.getID()));
                }
            });
        }
    }

    /** A recorded text with the words of this cluster in it. */
    private String here(String recorded) {
        String text = WORD.matcher(recorded).replaceAll(word -> words.getOrDefault(word.group(), word.group()));
        // IDs must come from the member list. The runner would learn any other from the output that it is checking.
        return ID.matcher(text).replaceAll(id -> ids.getOrDefault(id.group(), "unlisted-ID"));
    }

    /** What is compared: the lines in any order, without what depends on the member that answered, time and size. */
    private static String lines(String text) {
        Matcher cluster = INITIAL_CLUSTER.matcher(text);
        String sorted = cluster.replaceAll(found -> Matcher.quoteReplacement("ETCD_INITIAL_CLUSTER="
                + Pattern.compile(",").splitAsStream(found.group(1)).sorted().collect(Collectors.joining(","))));
        return sorted.replace("},{", "}\n{")
                .replace("[{", "[\n{")
                .replace("}]", "}\n]")
                .replaceAll("\"member_id\":\\d+", "\"member_id\":*")
                .replaceAll("\"MemberID\" : \\d+", "\"MemberID\" : *")
                .replaceAll(
                        "\"(raft_term|raftTerm|leader|dbSize|raftIndex|raftAppliedIndex|dbSizeInUse)\":[^,}]+",
                        "\"$1\":*")
                .replaceAll("\"(RaftTerm|Leader|DBSize|RaftIndex|RaftAppliedIndex)\" : \\S+", "\"$1\" : *")
                .replaceAll("(?i)(\"version\" ?: ?)\"[^\"]*\"", "$1*")
                .replaceAll("took = \\S+", "took = *")
                .replaceAll("(?i)(\"took\" ?: ?)[^,}\n]+", "$1*")
                .replaceAll("\\| +[0-9.]+m?s \\|", "| * |")
                .replaceAll(
                        "\\S+, [0-9.]+ [kM]?B, (true|false), (true|false), \\d+, \\d+, \\d+,", "*, *, *, $2, *, *, *,")
                .replaceAll(
                        "\\| +\\S+ \\| +[0-9.]+ [kM]?B \\| +(true|false) \\| +(true|false) \\|( +\\d+ \\|){3}",
                        "| * | $2 |")
                .replaceAll("\"revision\":\\d+,", "")
                .replaceAll("-{3,}", "-")
                .replaceAll(" {2,}", " ")
                .lines()
                .sorted()
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
