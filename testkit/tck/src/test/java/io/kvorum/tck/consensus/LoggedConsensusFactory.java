package io.kvorum.tck.consensus;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ExternalIdentity;
import io.kvorum.spi.consensus.Membership;
import java.util.List;
import java.util.Optional;
import java.util.Set;

record LoggedConsensusFactory(ConsensusFlaw flaw) implements ConsensusFactory {
    @Override
    public String name() {
        return "logged";
    }

    @Override
    public Set<Part> uses() {
        return Set.of(Part.WAL);
    }

    @Override
    public boolean supportsMembershipChanges() {
        return flaw != ConsensusFlaw.CON_13_CHANGES_FIXED_MEMBERSHIP;
    }

    @Override
    public Consensus create(Config config, ConsensusContext context) {
        return new LoggedConsensus(context, flaw);
    }

    @Override
    public Optional<ExternalIdentity> identify(Config config, List<String> peerUrls, boolean mayFound) {
        long cluster = flaw == ConsensusFlaw.CON_14_CLUSTER_PER_ADDRESS ? peerUrls.hashCode() : 1;
        return Optional.of(new ExternalIdentity(cluster, new MemberId(peerUrls.hashCode()), Membership.EMPTY));
    }
}
