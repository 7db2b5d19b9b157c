package io.kvorum.archive;

import io.kvorum.archive.catalogue.Catalogue;
import io.kvorum.archive.catalogue.History;
import io.kvorum.archive.catalogue.Positions;
import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.RestoreReceipt;
import io.kvorum.archive.format.Timeline;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.export.ExportPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a cluster may start a timeline. A matching cluster ID does not prove that the archive is this cluster's, because the ID
 * is derived from the flags. The proof is the position that the cluster last acknowledged: all members store it, and only this cluster's
 * archive contains it.
 */
final class Admission {
    private static final Duration NEW_HISTORY_SPAN_MAX = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
    private static final String REPLACEMENT_ADVICE =
            ". If this cluster has lost its data, restore it with 'kvorumutl archive restore'."
                    + " If it is a copy or another cluster, choose another location with --archive. To replace that"
                    + " cluster, as after a restore, and let retention delete its data";

    private final long clusterId;
    private final long previousClusterId;
    private final List<String> accepted;
    private final Set<String> used = new HashSet<>();
    private final Path dataDirectory;
    private final String location;

    /** Whether this cluster was ever found to be behind the archive. Stays set even if the cluster later overtakes the archive. */
    private boolean wasBehind;

    /**
     * A cluster's evidence that the archive is its own.
     *
     * @param acknowledged empty if it has never archived anything
     * @param own the history that the cluster has written to, if the archive has it
     * @param parent the history that the new timeline would continue; empty if it would replace the current one
     */
    record Claim(Optional<ExportPosition> acknowledged, Optional<History> own, Optional<History> parent) {}

    Admission(Config config, long clusterId, Path dataDirectory) {
        String previous = config.get(ArchiveSettings.PREVIOUS_CLUSTER);
        this.clusterId = clusterId;
        this.previousClusterId = previous.isEmpty() ? clusterId : Long.parseUnsignedLong(previous, 16);
        this.accepted = List.of(config.get(ArchiveSettings.ACCEPT).strip().split("\\s*,\\s*"));
        this.dataDirectory = dataDirectory;
        this.location = config.get(ArchiveSettings.LOCATION);
    }

    /**
     * Stops the start of a restored member whose leader would refuse the archive. A recovery and a drill have the same data and flags, so
     * only the operator can tell them apart.
     */
    void checkRestored(Catalogue catalogue, ExportPosition position, boolean hasPeers) {
        Inventory owner = catalogue.lastRecoverable().orElse(null);
        if (owner == null
                || isPreviousCluster(owner.timeline())
                || accepted.contains(owner.timeline().id())) {
            return;
        }
        long ownerId = owner.timeline().clusterId();
        History history = catalogue.historyOf(owner.timeline()).orElseThrow();
        boolean mayBeOfPeers = hasPeers && history.oldest().revision() >= position.revision();
        if (ownerId != clusterId || !mayBeOfPeers) {
            throw new ComponentException("this member's data was restored, and the archive belongs to cluster "
                    + Long.toHexString(ownerId) + ", which has written it up to "
                    + Positions.describe(owner.newest())
                    + ". If this member is a copy, as in a restore drill, remove --archive or choose another location."
                    + " If it replaces that cluster, stop that cluster, and start all members with --archive-accept="
                    + owner.timeline().id());
        }
    }

    /** The checks that apply to every session, even one that continues a timeline. */
    void checkArchive(Archive archive, Catalogue catalogue) throws IOException {
        List<Inventory> all = catalogue.timelines();
        Optional<Inventory> last = catalogue.lastRecoverable();
        boolean isReplacing =
                last.filter(each -> accepted.contains(each.timeline().id())).isPresent();
        if (!all.isEmpty()
                && !isReplacing
                && all.stream()
                        .map(each -> each.timeline().clusterId())
                        .noneMatch(id -> id == clusterId || id == previousClusterId)) {
            String owner = Long.toHexString(all.get(all.size() - 1).timeline().clusterId());
            throw new Refusal("the archive belongs to cluster " + owner + ", and this is cluster "
                    + Long.toHexString(clusterId) + "; choose another location with --archive, or set"
                    + " --archive-previous-cluster=" + owner + " if this cluster was restored from that one");
        }
        if (archive.key() == null && last.isPresent() && archive.isEncrypted(last.get())) {
            requireConsent(
                    "unencrypted-",
                    last.get().timeline().id(),
                    "the archive is encrypted, and this member has no key; set --archive-key-file. To write unencrypted data from now on");
        }
    }

    /**
     * Finds the history of a cluster that crashed before it had saved its first acknowledged position. The current history is accepted only
     * if it spans less than a minute and the cluster is ahead of it.
     */
    Optional<History> findUnrememberedHistory(Catalogue catalogue, Predicate<History> isAheadOf) {
        Optional<History> current = catalogue.current();
        wasBehind |= current.filter(isAheadOf.negate()).isPresent();
        return current.filter(history -> !wasBehind
                && history.youngest().timeline().clusterId() == clusterId
                && history.hasBeginning()
                && history.newest().wallMilliseconds() - history.createdMilliseconds()
                        < NEW_HISTORY_SPAN_MAX.toMillis());
    }

    /** Refuses a new timeline unless the archive is this cluster's, or the operator has made this cluster the successor of its owner. */
    void checkNewTimeline(Catalogue catalogue, Claim claim) throws IOException {
        Optional<Inventory> last = catalogue.lastRecoverable();
        if (claim.own().isPresent()) {
            return;
        }
        if (claim.acknowledged().isPresent()) {
            checkUnknownArchive(
                    catalogue, claim.acknowledged().get(), claim.parent().isPresent());
        } else if (last.isEmpty()) {
            checkEmptyArchive();
        } else if (!isPreviousCluster(last.get().timeline())) {
            requireConsent(
                    "",
                    last.get().timeline().id(),
                    "the archive has the data of another cluster, up to "
                            + Positions.describe(last.get().newest()) + REPLACEMENT_ADVICE);
        }
    }

    /** An empty archive needs the operator's consent if the cluster was restored from this location. */
    private void checkEmptyArchive() throws IOException {
        Optional<RestoreReceipt> receipt = RestoreReceipt.read(dataDirectory).filter(each -> each.isFrom(location));
        if (receipt.isPresent()) {
            requireConsent(
                    "new-",
                    receipt.get().timelineId(),
                    "this cluster was restored from this archive, but it is empty now; check that --archive is mounted. To continue in this location anyway");
        }
    }

    /** Handles an archive that does not contain the cluster's acknowledged position. */
    private void checkUnknownArchive(Catalogue catalogue, ExportPosition acknowledged, boolean mayBeOldCopy)
            throws Refusal {
        String problem = "this cluster has archived " + Positions.describe(acknowledged) + ", but the archive "
                + (catalogue.timelines().isEmpty() ? "is empty" : "does not contain it")
                + "; check that --archive is mounted, is not an old copy, and is the same storage on all members";
        Optional<Inventory> last = catalogue.lastRecoverable();
        if (last.isEmpty()) {
            requireConsent(
                    "new-", Long.toString(acknowledged.index()), problem + ". To continue in this location anyway");
        } else if (mayBeOldCopy) {
            requireConsent("gap-", last.get().timeline().id(), problem + ". To continue in this location after a gap");
        } else {
            requireConsent(
                    "",
                    last.get().timeline().id(),
                    problem + ". It has another history, up to "
                            + Positions.describe(last.get().newest()) + REPLACEMENT_ADVICE);
        }
    }

    /**
     * Refuses unless the operator has accepted this kind of loss for this timeline or position. A leftover flag therefore cannot override
     * another kind of refusal, or a refusal for a later timeline.
     */
    private void requireConsent(String kind, String subject, String message) throws Refusal {
        String value = kind + subject;
        if (!accepted.contains(value)) {
            String earlier = accepted.stream()
                    .filter(other -> other.endsWith(subject))
                    .map(other -> other + ",")
                    .collect(Collectors.joining());
            throw new Refusal(message + ", set --archive-accept=" + earlier + value);
        }
        if (used.add(value)) {
            LOG.warn("--archive-accept={} overrides a refusal to write to the archive", value);
        }
    }

    private boolean isPreviousCluster(Timeline owner) {
        return previousClusterId != clusterId && previousClusterId == owner.clusterId();
    }

    /** Whether the operator has declared that the cluster that wrote a competing history has stopped. */
    boolean isDeclaredEnded(History rival) {
        return accepted.contains("end-" + rival.head().timeline().id());
    }

    /** A refusal to write to the archive. The member writes nothing until the archive or the settings change. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }

        /** Omits the class name, which is of no use to an operator. */
        @Override
        @SuppressWarnings("OverrideThrowableToString")
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
