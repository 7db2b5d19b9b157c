package io.kvorum.engine.join;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;

/**
 * The cluster that an {@link Applicant} founds if none exists.
 *
 * @param membership includes the applicant
 */
public record Founders(long clusterId, MemberId ownId, Membership membership) {}
