package io.kvorum.engine.lifecycle;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.Founders;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ExternalIdentity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides how a member starts for the first time if it does not apply for admission. These are etcd's rules (C61 to C64). */
final class BootstrapRules {
    record NewMember(long clusterId, MemberId id, Bootstrap bootstrap) {}

    private BootstrapRules() {}

    /** @param promised the identity of an interrupted first start that may have voted, and still has its log */
    static CompletionStage<NewMember> decide(ClusterLookup lookup, Optional<Inspection.Identity> promised) {
        Optional<NewMember> external = external(lookup, promised);
        if (external.isPresent()) {
            return CompletableFuture.completedFuture(external.get());
        }
        return lookup.expectsExistingCluster() ? join(lookup, promised.isPresent()) : found(lookup);
    }

    private static Optional<NewMember> external(ClusterLookup lookup, Optional<Inspection.Identity> promised) {
        if (lookup.listsMembers() && !lookup.expectsExistingCluster()) {
            return Optional.empty();
        }
        Optional<ExternalIdentity> supplied = lookup.identify(!lookup.expectsExistingCluster() && promised.isEmpty());
        if (promised.isPresent()) {
            Inspection.Identity kept = promised.get();
            return supplied.map(
                    own -> new NewMember(kept.clusterId(), kept.memberId(), new Bootstrap.Join(own.known())));
        }
        // With --initial-cluster, the operator expects a member that "member add" has created.
        return supplied.filter(own -> !lookup.listsMembers()
                        || own.known().find(own.memberId()).isPresent())
                .map(own -> new NewMember(own.clusterId(), own.memberId(), new Bootstrap.Join(own.known())));
    }

    private static CompletionStage<NewMember> join(ClusterLookup lookup, boolean hasLog) {
        return lookup.findCluster().thenApply(added -> {
            Members cluster = added.cluster();
            if (!hasLog) {
                requireUnused(added.ownId(), cluster);
            }
            return new NewMember(cluster.clusterId(), added.ownId(), new Bootstrap.Join(cluster.membership()));
        });
    }

    private static CompletionStage<NewMember> found(ClusterLookup lookup) {
        Founders listed = lookup.listedFounders();
        return lookup.askOtherFounders(listed).thenApply(responses -> {
            responses.forEach(cluster -> requireUnused(listed.ownId(), cluster));
            Founders all = lookup.discover(listed);
            return new NewMember(all.clusterId(), all.ownId(), new Bootstrap.New(all.membership()));
        });
    }

    /** A member that has lost its data could vote twice in one term. */
    private static void requireUnused(MemberId id, Members cluster) {
        if (cluster.hasStarted(id)) {
            throw new ComponentException(
                    "member " + id
                            + " has already been bootstrapped; restore its data directory, or start it with --auto-rejoin to have it replaced");
        }
        // A founder's ID follows from its peer URLs, so a replacement at the same address computes the old one.
        if (cluster.removed().contains(id)) {
            throw new ComponentException(
                    "member " + id + " has been removed from this cluster: after \"member add\", start"
                            + " the new one with --initial-cluster-state=existing");
        }
    }
}
