package io.kvorum.spi.consensus;

import io.kvorum.spi.MemberId;

/**
 * The identity of a member that starts for the first time, as {@link ConsensusFactory#identify} finds it in an external system.
 *
 * @param known the current members. If the member is not among them, the algorithm adds it after it has started
 */
public record ExternalIdentity(long clusterId, MemberId memberId, Membership known) {}
