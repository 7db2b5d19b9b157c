package io.kvorum.ctl.undelete;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.Failure;
import io.kvorum.cli.extract.ArchiveExtract;
import io.kvorum.cli.extract.KeyFile;
import io.kvorum.ctl.server.ServerFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Compares an archive's content with the cluster's. The cluster ID proves nothing, because equal flags give equal IDs. */
record ArchiveOwner(ClusterKeys cluster, Path directory) {
    private static final int COMPARED_KEYS_MAX = 32;

    /**
     * Returns false if nothing is left to compare.
     *
     * @throws Failure if the cluster contradicts the archive
     */
    boolean isConfirmed(ArchiveExtract extract) throws IOException {
        long compacted = extract.sample().compactRevision();
        return matches(KeyFile.sample(directory), extract.sample().revision())
                || matches(KeyFile.past(directory), extract.revision())
                || (compacted > 1 && isCompacted(compacted - 1) && !isCompacted(compacted));
    }

    private boolean matches(KeyFile file, long revision) throws IOException {
        boolean compacted = isCompacted(revision);
        boolean matched = false;
        try (KeyFile.Reader pairs = file.open()) {
            KeyValue pair = pairs.next();
            for (int i = 0; pair != null && i < COMPARED_KEYS_MAX; i++) {
                matched |= matches(pair, revision, compacted);
                pair = pairs.next();
            }
        }
        return matched;
    }

    private boolean matches(KeyValue archived, long revision, boolean compacted) {
        Optional<KeyValue> own;
        try {
            own = cluster.get(archived.getKey(), compacted ? 0 : revision);
        } catch (ServerFailure failure) {
            if (failure.is(ErrorCode.PERMISSION_DENIED.text()) || failure.is(ErrorCode.COMPACTED.text())) {
                return false;
            }
            throw failure;
        }
        if (compacted && (own.isEmpty() || own.get().getModRevision() > revision)) {
            return false; // It may have changed since.
        }
        if (!own.equals(Optional.of(archived))) {
            throw new Failure(
                    Failure.ERROR,
                    "the archive has another history: its keys at revision " + revision
                            + " differ from the cluster's; check --archive and --endpoints, or select a timeline with --timeline");
        }
        return true;
    }

    private boolean isCompacted(long revision) {
        try {
            var unused = cluster.get(cluster.prefix().start(), revision);
            return false;
        } catch (ServerFailure failure) {
            if (failure.is(ErrorCode.COMPACTED.text())) {
                return true;
            }
            throw failure;
        }
    }
}
