package io.kvorum.engine.lifecycle;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.Founders;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ExternalIdentity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reports what etcd's bootstrap settings, and the systems that they name, say about the cluster of a new member. The {@link LifeCycle}
 * decides. Every method may block, and fails if the settings are inconsistent.
 */
public interface ClusterLookup {
    /** A running cluster, and the ID that {@code member add} has given to this process's peer URLs. */
    record Added(Members cluster, MemberId ownId) {}

    /** Whether {@code --initial-cluster-state} is {@code existing}. */
    boolean expectsExistingCluster();

    /** Whether {@code --initial-cluster} or discovery is configured. */
    boolean listsMembers();

    /** Asks the consensus plug-in (CON-14). */
    Optional<ExternalIdentity> identify(boolean mayFound);

    /** With a discovery service, this member is the only one listed. */
    Founders listedFounders();

    /** The responses of those that are running; none if the consensus plug-in lets a member return without its data. */
    CompletionStage<List<Members>> askOtherFounders(Founders listed);

    /** Registers with the discovery service, if there is one, and waits for the other founders. */
    Founders discover(Founders listed);

    /** Fails unless a compatible cluster responds that consists of the listed members. */
    CompletionStage<Added> findCluster();
}
