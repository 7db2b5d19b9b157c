package io.kvorum.ctl.undelete;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.extract.ArchiveExtract;
import io.kvorum.cli.extract.Deletions;
import io.kvorum.cli.extract.Deletions.Deletion;
import io.kvorum.cli.extract.KeyFile;
import io.kvorum.cli.process.Progress;
import io.kvorum.cli.text.TypedTime;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.DeletionHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Selects a revision, and copies its keys from the cluster's history or the archive to {@link KeyFile#past}. */
final class PastState {
    private final ClusterKeys cluster;
    private final Invocation invocation;
    private final KeyFile file;
    private final ArchiveOwner owner;
    private final long currentRevision;
    private final @Nullable ArchiveReader archive;

    /** The cluster's history may belong to another timeline than the one that the user has named. */
    private final boolean archiveOnly;

    private final boolean acceptsIncomplete;
    private final boolean dryRun;

    PastState(ClusterKeys cluster, CommandLine line, Invocation invocation, Path directory) {
        ResponseHeader header = cluster.header();
        this.cluster = cluster;
        this.invocation = invocation;
        this.file = KeyFile.past(directory);
        this.owner = new ArchiveOwner(cluster, directory);
        this.currentRevision = header.getRevision();
        this.archiveOnly = line.isGiven(Undelete.TIMELINE);
        this.acceptsIncomplete = line.isOn(Undelete.ACCEPT_INCOMPLETE);
        this.dryRun = line.isOn(Undelete.DRY_RUN);
        this.archive = line.isGiven(Undelete.ARCHIVE)
                ? new ArchiveReader(line, invocation, cluster.prefix().prefix(), header.getClusterId(), directory)
                : null;
    }

    /** Like the other two selection methods, returns the selected revision. */
    long atRevision(long revision) throws IOException {
        if (archiveOnly) {
            return accept(extract("--timeline is set", "--revision=" + revision));
        }
        if (revision > currentRevision) {
            throw new Failure(
                    Failure.ERROR, "revision " + revision + " is in the future; the cluster is at " + currentRevision);
        }
        Files.deleteIfExists(file.path());
        AtomicLong count = new AtomicLong();
        try (KeyFile.Writer pairs = file.create();
                Progress progress = new Progress(invocation)) {
            cluster.readAt(revision, pair -> {
                pairs.add(pair);
                progress.count(count.incrementAndGet(), 0, "keys read");
            });
        } catch (ServerFailure failure) {
            if (!failure.is(ErrorCode.COMPACTED.text())) {
                throw failure;
            }
            Files.delete(file.path());
            return accept(extract("revision " + revision + " has been compacted", "--revision=" + revision));
        }
        print("Source: revision " + revision + " in the cluster's history");
        return revision;
    }

    long atTime(TypedTime time) throws IOException {
        print("Time: " + time);
        ArchiveExtract extract = extract(
                "the cluster's history has no timestamps",
                "--at-milliseconds=" + time.instant().toEpochMilli());
        if (extract.revision() == extract.endRevision() && extract.endRevision() < currentRevision) {
            String shortfall = "the archive ends at revision " + extract.endRevision() + ", but the cluster is at "
                    + currentRevision + "; changes up to the requested time may be missing";
            if (!acceptsIncomplete && !archiveOnly) {
                throw new Failure(
                        Failure.ERROR,
                        shortfall
                                + ". If a restore has ended that timeline, name it with --timeline. Otherwise use --revision, or add --"
                                + Undelete.ACCEPT_INCOMPLETE);
            }
            print("Warning: " + shortfall);
        }
        return accept(extract);
    }

    long beforeLatestDeletion() throws IOException {
        if (archiveOnly) {
            ArchiveExtract extract = extract("--timeline is set");
            announce(extract.deletions());
            return accept(extract);
        }
        DeletionHistory.Result<Deletions> history;
        try (Progress progress = new Progress(invocation)) {
            progress.waitFor("Searching the history");
            history = cluster.history(currentRevision);
        }
        Deletions recent = history.found();
        long compacted = history.compactRevision();
        if (compacted == 0) {
            return atRevision(announce(recent));
        }
        if (archive == null && !recent.isEmpty()) {
            refuseGuess(
                    "deletions up to the compaction at revision " + compacted + " are unknown",
                    recent,
                    "--archive=URL");
            return atRevision(announce(recent));
        }
        // Even if the history has a deletion, the accidental one may be an earlier and larger one in the archive.
        ArchiveExtract extract =
                extract("no key with this prefix was deleted since the compaction at revision " + compacted);
        if (recent.isEmpty() && extract.endRevision() < compacted) {
            throw new Failure(
                    Failure.ERROR,
                    "the latest deletion is unknown, because the archive ends at revision " + extract.endRevision()
                            + " and the history is compacted up to " + compacted + "; specify --at or --revision");
        }
        if (extract.endRevision() < compacted && !acceptsIncomplete) {
            refuseGuess(
                    "deletions after the archive's end at revision " + extract.endRevision()
                            + " and up to the compaction at revision " + compacted + " are unknown",
                    recent,
                    "--" + Undelete.ACCEPT_INCOMPLETE);
        }
        long revision = announce(extract.deletions().followedBy(recent));
        return recent.isEmpty() ? accept(extract) : atRevision(revision);
    }

    /** @param reason why the cluster's history does not suffice */
    private ArchiveExtract extract(String reason, String... selection) throws IOException {
        if (archive == null) {
            throw new Failure(Failure.ERROR, reason + "; add --archive=URL to read the archive");
        }
        ArchiveExtract extract = archive.extract(selection);
        // Read again, because the archive grows with the cluster.
        long revision = cluster.header().getRevision();
        if (!archiveOnly && extract.endRevision() > revision) {
            throw new Failure(
                    Failure.ERROR,
                    "the archive has another history: it reaches revision " + extract.endRevision()
                            + ", but the cluster is at " + revision
                            + "; check --archive and --endpoints, or select a timeline with --timeline");
        }
        return extract;
    }

    /** Returns the revision before the latest deletion. Fails if earlier ones may belong to the same accident. */
    private long announce(Deletions deletions) {
        if (deletions.isEmpty()) {
            throw new Failure(
                    Failure.ERROR,
                    "found no deletion of a key with this prefix; check the prefix, or specify --at or --revision");
        }
        print("Latest deletion: " + describe(deletions.latest()));
        Deletion largest = deletions.largest();
        if (largest.keys() > deletions.latest().keys()) {
            print("Larger deletion: " + describe(largest) + "; to undo that one, use --revision="
                    + (largest.revision() - 1));
        }
        long first = deletions.firstRevision();
        long latest = deletions.latest().revision();
        if (first < latest) {
            String choice = "keys with this prefix were deleted in several revisions; specify --at, or --revision="
                    + (latest - 1) + " to undo the latest, or --revision=" + (first - 1)
                    + " to restore the keys that existed before the first deletion";
            requireChoice(choice);
        }
        return latest - 1;
    }

    /** The deletions that the history shows may be only the end of the accident. */
    private void refuseGuess(String unknown, Deletions recent, String flag) {
        requireChoice(unknown + ", so more keys may be missing than the history shows; specify --revision="
                + (recent.firstRevision() - 1)
                + " to restore only the keys that existed before the first deletion that it shows, or add " + flag);
    }

    private void requireChoice(String choice) {
        if (!dryRun) {
            throw new Failure(Failure.ERROR, choice);
        }
        print("Ambiguous: " + choice);
    }

    private long accept(ArchiveExtract extract) throws IOException {
        if (!archiveOnly && !owner.isConfirmed(extract)) {
            String doubt =
                    "the archive may be another cluster's, because they have no key in common that can be compared";
            if (!acceptsIncomplete) {
                throw new Failure(
                        Failure.ERROR,
                        doubt + "; check --archive and --endpoints, or add --" + Undelete.ACCEPT_INCOMPLETE);
            }
            print("Warning: " + doubt);
        }
        print("Source: revision " + extract.revision() + " in the archive" + at(extract.milliseconds()));
        return extract.revision();
    }

    private static String describe(Deletion deletion) {
        return Plan.keys(deletion.keys()) + " in revision " + deletion.revision() + at(deletion.milliseconds());
    }

    private static String at(long milliseconds) {
        return milliseconds == 0
                ? ""
                : ", at " + new TypedTime(Instant.ofEpochMilli(milliseconds).atZone(ZoneId.systemDefault()), false);
    }

    private void print(String text) {
        invocation.out().line(text).flush();
    }
}
