package io.kvorum.engine.join;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import java.util.List;

/**
 * The cluster that an {@link Applicant} founds if none exists.
 *
 * @param membership includes the applicant
 */
public record Founders(long clusterId, MemberId ownId, Membership membership) {
    public List<String> urlsOfOthers() {
        return membership.members().stream()
                .filter(member -> !member.id().equals(ownId))
                .flatMap(member -> member.peerUrls().stream())
                .sorted()
                .toList();
    }
}
