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
public record PluginNames(
        String consensus, String wal, String storage, Set<String> readableWals, StoredDecorators decorators) {
    private static final String CHANGE =
            ". To change it, replace the member: remove it from the cluster, add it again, and start it with an empty data directory. Only if it is the only member, convert the directory with kvorumutl migrate";

    /** Writes the identity of a new member. An existing identity with the same IDs keeps its stage. */
    public NodeIdentity record(DataDirectory directory, long clusterId, MemberId id) {
        NodeIdentity identity = new NodeIdentity(clusterId, id, consensus, wal, storage, Stage.BEGUN, decorators);
        Optional<NodeIdentity> before = directory.identity().map(this::takeOver);
        if (before.isPresent() && before.get().at(Stage.BEGUN).withEras("").equals(identity)) {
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
        if (!before.decorators().equals(now.decorators()) && !directory.isEmpty("storage")) {
            throw new ComponentException("the files that a failed startup left in " + directory.root() + " "
                    + now.decorators().differenceFrom(before.decorators())
                    + "; delete that directory, or choose another one with --data-dir");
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
        requireSame(
                "consensus",
                written.consensus(),
                consensus,
                directory,
                ". To change it, restore a backup into a new cluster, or promote a standby with kvorumutl promote");
        requireSame("wal", takeOver(written).wal(), wal, directory, CHANGE);
        requireSame("storage", written.storage(), storage, directory, CHANGE);
        if (!written.decorators().equals(decorators)) {
            throw new ComponentException(
                    "the data in " + directory.root() + " " + decorators.differenceFrom(written.decorators())
                            + "; start with the former list, or the former setting that enables a decorator, such as --encryption-keyset"
                            + CHANGE);
        }
    }

    private static void requireSame(
            String flag, String written, String chosen, DataDirectory directory, String advice) {
        if (!written.equals(chosen)) {
            throw new ComponentException("the data in " + directory.root() + " were written with --" + flag + "="
                    + written + ", and --" + flag + "=" + chosen + " cannot read them; start with --" + flag + "="
                    + written + advice);
        }
    }
}
