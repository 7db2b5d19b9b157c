package io.kvorum.replication.protocol;

import io.kvorum.replication.log.RecoveredState;
import io.kvorum.spi.MemberId;
import java.util.random.RandomGenerator;

/**
 * The inputs from which a protocol is created.
 *
 * @param incarnation higher than at any earlier start of this member
 * @param random for election timeouts; seeded in a simulation
 */
public record Startup(
        Limits limits, MemberId self, long incarnation, RandomGenerator random, RecoveredState recovered) {}
