package io.kvorum.server.directory;

import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The plug-ins that a process starts with, which must match those in the directory's identity.
 *
 * @param readableWals other logs whose files {@code wal} can take over
 */
public record PluginNames(String consensus, String wal, String storage, Set<String> readableWals) {
    /** Writes the identity of a new member. An existing identity with the same IDs keeps its stage. */
    public NodeIdentity record(DataDirectory directory, long clusterId, MemberId id) {
        NodeIdentity identity = new NodeIdentity(clusterId, id, consensus, wal, storage, Stage.BEGUN);
        Optional<NodeIdentity> before = directory.identity().map(this::takeOver);
        if (before.isPresent() && before.get().at(Stage.BEGUN).equals(identity)) {
            identity = before.get();
        } else if (before.isPresent()) {
            refuseToBecomeAnother(before.get(), identity, directory);
        }
        if (!identity.started() || !directory.identity().equals(Optional.of(identity))) {
            directory.write(identity);
        }
        return identity;
    }

    /** A first start that was cut short may be repeated with other settings, unless it left a log behind. */
    private static void refuseToBecomeAnother(NodeIdentity before, NodeIdentity now, DataDirectory directory) {
        if (before.stage() == Stage.PROMISED) {
            throw new ComponentException("the first startup of member " + before.memberId() + " of cluster "
                    + Long.toHexString(before.clusterId()) + " in " + directory.root()
                    + " was interrupted after it may have voted, and the current settings"
                    + " would make it member " + now.memberId() + " of cluster "
                    + Long.toHexString(now.clusterId())
                    + "; start it with its original settings, or choose another directory with --data-dir");
        }
        for (String log : List.of("wal", "consensus")) {
            if (!directory.isEmpty(log)) {
                throw new ComponentException("a failed startup with different settings left or found a log in "
                        + directory.of(log) + "; if that startup created the log, delete it together with "
                        + directory.root() + ", otherwise choose another directory with --data-dir");
            }
        }
    }

    private NodeIdentity takeOver(NodeIdentity written) {
        return readableWals.contains(written.wal()) ? written.withWal(wal) : written;
    }

    void requireReadable(NodeIdentity written, DataDirectory directory) {
        requireSame("consensus", written.consensus(), consensus, directory);
        requireSame("wal", takeOver(written).wal(), wal, directory);
        requireSame("storage", written.storage(), storage, directory);
    }

    private static void requireSame(String flag, String written, String chosen, DataDirectory directory) {
        if (!written.equals(chosen)) {
            throw new ComponentException("the data in " + directory.root() + " were written with --" + flag + "="
                    + written + ", and --" + flag + "=" + chosen + " cannot read them; start with --" + flag + "="
                    + written + ", or convert the directory with kvorumutl migrate");
        }
    }
}
