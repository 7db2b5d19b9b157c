package io.kvorum.utl.archive;

import com.google.protobuf.ByteString;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.Selection;
import io.kvorum.archive.recovery.Target;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.extract.ArchiveExtract;
import io.kvorum.cli.extract.ArchiveExtract.Sample;
import io.kvorum.cli.extract.Deletions;
import io.kvorum.cli.extract.KeyFile;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.ReadView;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.utl.command.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;

/** {@code archive extract}, which {@code kvorumctl undelete} runs. */
final class ArchiveExtraction {
    private static final String PREFIX = "prefix-hex";
    private static final String CLUSTER = "cluster-id";
    private static final String OUTPUT = "output-dir";
    private static final String AT = "at-milliseconds";
    private static final String REVISION = "revision";

    /** Small, because each value may have megabytes. */
    private static final int PAGE_KEYS = 16;

    private final OpenArchive archive;
    private final KeyPrefix prefix;
    private final Path output;
    private Deletions deletions = Deletions.NONE;

    static Command command(String arguments) {
        return new Command("extract", arguments, "Extracts the keys under a prefix for the client's undelete command")
                .describe("""
                        Extracts the keys under a prefix, by default as they were before the latest deletion.
                        The client's undelete command runs it. Its flags and output are not a stable interface.""")
                .with(
                        Flag.string(PREFIX, "key prefix, in hexadecimal"),
                        Flag.string(CLUSTER, "ID of a cluster that must have written to the archive, in hexadecimal"),
                        Flag.string(OUTPUT, "empty directory for the output"),
                        Flag.number(AT, "extract the keys as of this time, in milliseconds since 1970"),
                        Flag.number(REVISION, "extract the keys as of this revision"))
                .runs(OpenArchive.action(archive -> new ArchiveExtraction(archive).run()));
    }

    private ArchiveExtraction(OpenArchive archive) {
        CommandLine line = archive.line();
        Work.requireFlags(line, archive.invocation(), CLUSTER, OUTPUT);
        this.archive = archive;
        this.output = archive.invocation().file(line.text(OUTPUT));
        try {
            this.prefix = new KeyPrefix(ByteString.copyFrom(HexFormat.of().parseHex(line.text(PREFIX))));
        } catch (IllegalArgumentException invalid) {
            throw Failure.badArguments("--" + PREFIX + " must be pairs of hexadecimal digits");
        }
    }

    private void run() throws IOException {
        CommandLine line = archive.line();
        List<String> clusters = archive.catalogue().timelines().stream()
                .map(each -> Long.toHexString(each.timeline().clusterId()))
                .distinct()
                .toList();
        if (!clusters.contains(line.text(CLUSTER))) {
            throw new Failure(
                    Failure.ERROR,
                    "the archive belongs to cluster " + String.join(", ", clusters) + ", not to " + line.text(CLUSTER)
                            + "; check --archive and --endpoints");
        }
        Target target = line.isGiven(REVISION)
                ? Target.revision(line.number(REVISION))
                : line.isGiven(AT) ? Target.time(Instant.ofEpochMilli(line.number(AT))) : Target.LATEST;
        Selection selection =
                target.equals(Target.LATEST) ? Selection.of(archive.selected(), target) : archive.select(target);
        long endRevision = archive.selected()
                .historyOf(selection.timeline().timeline())
                .orElseThrow()
                .newest()
                .revision();
        Workspace.run(archive, state -> {
            if (!target.equals(Target.LATEST)) {
                extract(selection.timeline(), selection.target(), endRevision, state);
                return;
            }
            Optional<Inventory> found = new DeletionProbe(
                            archive,
                            state,
                            key -> key.startsWith(prefix.prefix()),
                            at -> deletions = deletions.plusKey(at.revision(), at.wallMilliseconds()))
                    .search(false);
            if (found.isPresent()) {
                extract(found.get(), Target.revision(deletions.latest().revision() - 1), endRevision, state);
            } else {
                new ArchiveExtract(0, 0, endRevision, deletions, Sample.NONE).writeTo(output);
            }
        });
    }

    private void extract(Inventory timeline, Target target, long endRevision, ReplicatedState state)
            throws IOException {
        ExportPosition reached;
        try (ReplayProgress progress = new ReplayProgress(archive.invocation())) {
            reached = new Replay(archive.archive(), timeline, state, progress).restore(target);
        }
        try (KeyFile.Writer out = KeyFile.past(output).create()) {
            visit(state.keys().view(), prefix, out::add);
        }
        new ArchiveExtract(reached.revision(), reached.wallMilliseconds(), endRevision, deletions, sample(state))
                .writeTo(output);
    }

    private Sample sample(ReplicatedState state) throws IOException {
        try (KeyFile.Writer out = KeyFile.sample(output).create();
                ReplayProgress progress = new ReplayProgress(archive.invocation())) {
            Selection latest = Selection.of(archive.selected(), Target.LATEST);
            new Replay(archive.archive(), latest.timeline(), state, progress).restore(latest.target());
            ReadView view = state.keys().view();
            // The user may have permission only for the prefix.
            for (KeyPrefix range : List.of(prefix, new KeyPrefix(ByteString.EMPTY))) {
                Queue<KeyValue> newest = new PriorityQueue<>(Comparator.comparingLong(KeyValue::getModRevision));
                visit(view, range, pair -> {
                    newest.add(pair);
                    if (newest.size() > PAGE_KEYS) {
                        newest.remove();
                    }
                });
                newest.forEach(out::add);
            }
            return new Sample(view.revision(), view.compactRevision());
        } catch (ArchiveException unreadable) {
            return Sample.NONE; // Later damage does not affect the extracted keys.
        }
    }

    private static void visit(ReadView view, KeyPrefix prefix, Consumer<KeyValue> visitor) throws IOException {
        KeyInterval rest = KeyInterval.of(prefix.start(), prefix.end());
        List<ByteString> rows;
        do {
            rows = view.rows(view.first(rest, 0, PAGE_KEYS));
            for (ByteString row : rows) {
                KeyValue pair = KeyValue.parseFrom(row);
                visitor.accept(pair);
                rest = rest.after(pair.getKey());
            }
        } while (rows.size() == PAGE_KEYS);
    }
}
