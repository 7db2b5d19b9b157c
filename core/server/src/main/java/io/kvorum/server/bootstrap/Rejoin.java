package io.kvorum.server.bootstrap;

import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.JoinOptions;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.directory.NodeIdentity.Stage;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code --auto-rejoin} and {@code --join}: determines the member's identity together with the other processes, and remembers between two
 * starts in one process why the first one ended. Used by one thread at a time.
 */
public final class Rejoin {

    private static final Logger LOG = LoggerFactory.getLogger(Rejoin.class);

    private final Configuration configuration;
    private final JoinOptions options;

    /** Why the current identity is unusable, until the member has a new one. */
    private @Nullable Cause cause;

    private enum Kind {
        DATA_LOSS,
        REMOVAL
    }

    private record Cause(Kind kind, RuntimeException failure) {}

    public Rejoin(Configuration configuration) {
        this.configuration = configuration;
        this.options = JoinOptions.of(configuration);
    }

    /** Whether an earlier start has found the data unusable, so that its identity file need not be readable. */
    public boolean expectsDamage() {
        return cause != null && cause.kind() == Kind.DATA_LOSS;
    }

    /**
     * Notes why a start failed or a member halted.
     *
     * @param removed whether the cluster has removed the member
     * @return whether to start again
     */
    public boolean retriesAfter(RuntimeException failure, boolean removed) {
        if (cause != null
                || !replacesItself()
                || !(removed || LocalData.lossIn(failure).isPresent())) {
            return false;
        }
        cause = new Cause(removed ? Kind.REMOVAL : Kind.DATA_LOSS, failure);
        return true;
    }

    /**
     * Durably marks data that a running member found unusable. The next start might not notice: a rollback, for example, is visible only
     * to the current leader. Damage that prevents the start needs no mark, so that repairing the files is enough.
     */
    public void markIfLost(Throwable haltCause, DataDirectory directory) {
        if (replacesItself() && LocalData.lossIn(haltCause).isPresent()) {
            try {
                directory.markLost(String.valueOf(haltCause.getMessage()));
            } catch (ComponentException unwritable) {
                LOG.warn("cannot mark this member's data as unusable: {}", unwritable.getMessage());
            }
        }
    }

    private boolean replacesItself() {
        return options.autoRejoin()
                && configuration.parts().peerTransport().isPresent()
                && !configuration.get(MemberSettings.FORCE_NEW_CLUSTER);
    }

    /** A member that keeps its data in memory is empty at its next start, although it may have voted. */
    public void onVolatileStorage(DataDirectory directory) {
        if (options.isEnabled()) {
            directory.deleteIdentityFile();
        }
    }

    /**
     * Like {@link Birth#of}. Blocks, without a timeout, until the member is admitted.
     *
     * @return empty if an operator has removed the member
     */
    public Optional<Birth> birth(
            DataDirectory directory, NameService names, ClusterInquiry inquiry, Admission admission) {
        Optional<String> mark = directory.lostMark().filter(reason -> replacesItself());
        boolean intact = cause == null
                && mark.isEmpty()
                && directory.identity().filter(NodeIdentity::started).isPresent();
        if (!intact
                && options.isEnabled()
                && configuration.parts().peerTransport().isPresent()
                && !configuration.get(MemberSettings.FORCE_NEW_CLUSTER)) {
            Contacts contacts = Contacts.of(
                    configuration,
                    names,
                    new FirstStart(configuration, names, inquiry),
                    cause != null || directory.identity().isPresent());
            if (!contacts.others().isEmpty()) {
                if (cause == null && mark.isPresent()) {
                    cause = new Cause(Kind.DATA_LOSS, new ComponentException(mark.get()));
                }
                return apply(directory, contacts, admission);
            }
        }
        // Without the flag, or without other members to copy from, this data is all there is.
        if (cause != null) {
            throw cause.failure();
        }

        directory.clearLostMark();
        return Optional.of(Birth.of(configuration, directory, names, inquiry));
    }

    private Optional<Birth> apply(DataDirectory directory, Contacts contacts, Admission admission) {
        if (cause == null) {
            directory.requireRestored();
        } else if (cause.kind() == Kind.REMOVAL && directory.identity().isEmpty()) {
            return Optional.empty(); // It kept its data in memory, so nothing was rolled back.
        }
        LocalData data = localData(directory, contacts.founders());
        if (data instanceof LocalData.Lost) {
            LOG.atWarn()
                    .addKeyValue(
                            "reason",
                            cause == null
                                    ? "only the write-ahead log is left"
                                    : LocalData.lossIn(cause.failure())
                                            .orElse(cause.failure())
                                            .getMessage())
                    .log("this member's data is unusable; asking the cluster to replace the member");
            directory.requireReplaceable();
        }
        Application application = new Application(
                configuration.get(MemberSettings.NAME),
                contacts.own(),
                contacts.founders(),
                contacts.others(),
                options.autoRejoin(),
                !options.joinUrls().isEmpty(),
                Contacts.joinsExisting(configuration),
                options.policy().secret(),
                data);
        Decision decision = admission.decide(application, () -> found(directory, contacts));
        if (decision instanceof Decision.Refused refused) {
            throw new ComponentException(refused.message());
        }
        if (decision instanceof Decision.Join join) {
            Birth birth = become(directory, join.clusterId(), join.id(), new Bootstrap.Join(join.membership()));
            LOG.atInfo().addKeyValue("member-id", join.id()).log("admitted to the cluster; catching up");
            cause = null;
            return Optional.of(birth);
        }
        if (decision instanceof Decision.Found) {
            LOG.info("all founders have confirmed that the cluster is new");
            return Optional.of(found(directory, contacts));
        }
        cause = new Cause(Kind.REMOVAL, new ComponentException("the member was removed"));
        return Optional.empty();
    }

    private LocalData localData(DataDirectory directory, Optional<Founders> founders) {
        if (directory.identity().isEmpty()) {
            return cause != null || directory.holdsData()
                    ? new LocalData.Lost(OptionalLong.empty())
                    : new LocalData.Empty();
        }
        NodeIdentity known = directory.identity().get();
        if (cause != null && cause.kind() == Kind.REMOVAL) {
            return new LocalData.Removed(known.clusterId(), known.memberId());
        }
        if (known.stage() != Stage.BEGUN) {
            Birth.requireSameParts(configuration, directory);
        }
        if (cause != null) {
            return new LocalData.Lost(OptionalLong.of(known.clusterId()));
        }
        if (known.stage() == Stage.PROMISED) {
            return new LocalData.Joining(known.clusterId(), known.memberId());
        }
        boolean agreed = founders.filter(own -> isIdentity(known, own.clusterId(), own.ownId()))
                .isPresent();
        return agreed ? new LocalData.Agreed() : new LocalData.Empty();
    }

    /** The identity file of a founder that has promised nothing yet is the record of its agreement. */
    private Birth found(DataDirectory directory, Contacts contacts) {
        Founders founders = contacts.founders().orElseThrow();
        return become(directory, founders.clusterId(), founders.ownId(), new Bootstrap.New(founders.membership()));
    }

    private Birth become(DataDirectory directory, long clusterId, MemberId id, Bootstrap bootstrap) {
        Optional<NodeIdentity> known = directory.identity();
        boolean same = known.filter(own -> isIdentity(own, clusterId, id)).isPresent();
        if (!same && (cause != null || directory.holdsData())) {
            LOG.atWarn()
                    .addKeyValue("directory", directory.moveDataAside())
                    .log("moved the old data aside; delete it when it is no longer needed");
        }
        return Birth.firstTime(configuration, directory, clusterId, id, bootstrap);
    }

    private static boolean isIdentity(NodeIdentity identity, long clusterId, MemberId id) {
        return identity.clusterId() == clusterId && identity.memberId().equals(id);
    }
}
