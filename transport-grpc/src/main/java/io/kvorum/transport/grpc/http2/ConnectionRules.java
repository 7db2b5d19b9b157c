package io.kvorum.transport.grpc.http2;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.MemoryBudget;
import java.time.Duration;

/**
 * The bounds of a connection.
 *
 * @param clock times are readings of it
 * @param memory for all clients together
 * @param headerBytesMax of one call
 * @param streamsMax calls under way
 * @param pingDistance between two pings of a client (R391)
 * @param idleTime after which the server pings; zero for never
 * @param pongTime how long it waits for the answer
 */
public record ConnectionRules(
        Clock clock,
        MemoryBudget memory,
        int headerBytesMax,
        int streamsMax,
        Duration pingDistance,
        Duration idleTime,
        Duration pongTime) {}
