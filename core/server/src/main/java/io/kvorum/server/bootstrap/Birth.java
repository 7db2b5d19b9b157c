package io.kvorum.server.bootstrap;

import io.kvorum.engine.cluster.MemberIds;
import io.kvorum.engine.join.Founders;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;

/**
 * Who a member is and how it comes to life (C60 to C72).
 *
 * @param bootstrap what consensus is told
 */
public record Birth(NodeIdentity identity, Bootstrap bootstrap) {

    /** A founder of a new cluster whose members begin with a restored state (F221). Blocks for names. */
    public static Birth ofRestored(Configuration configuration, DataDirectory directory, NameService names) {
        beginRestoration(directory);
        return founder(configuration, directory, FirstStart.restored(configuration, names));
    }

    /**
     * A member that has lost its directory, or left it, and is still itself: it founds its cluster anew, with the state that it had.
     *
     * @param clusterId 0 for that of a cluster which these members have founded
     */
    public static Birth ofKept(
            Configuration configuration,
            DataDirectory directory,
            long clusterId,
            MemberId ownId,
            Membership membership) {
        beginRestoration(directory);
        long founded =
                MemberIds.cluster(membership.members().stream().map(Member::id).toList());
        return founder(configuration, directory, new Founders(clusterId == 0 ? founded : clusterId, ownId, membership));
    }

    private static void beginRestoration(DataDirectory directory) {
        // What an attempt left that was cut short is overwritten.
        if (directory.identity().filter(known -> known.stage() != Stage.BEGUN).isPresent()) {
            throw new ComponentException(
                    directory.root() + " already contains a member's data; restore into a new directory");
        }
        if (directory.identity().isEmpty()) {
            refuseOldLog(directory);
        }
        directory.beginRestoration();
    }

    /** Its entries would be applied to the restored state (T380). Only {@code --wal-dir} can lead to one. */
    private static void refuseOldLog(DataDirectory directory) {
        if (!directory.isEmpty("wal")) {
            throw new ComponentException(directory.of("wal")
                    + " already contains a write-ahead log; choose an empty directory with --wal-dir, or"
                    + " delete that log if it is no longer needed");
        }
    }

    private static Birth founder(Configuration configuration, DataDirectory directory, Founders founders) {
        NodeIdentity identity = new DirectorySettings(configuration)
                .plugins()
                .record(directory, founders.clusterId(), founders.ownId());
        return new Birth(identity, new Bootstrap.New(founders.membership()));
    }
}
