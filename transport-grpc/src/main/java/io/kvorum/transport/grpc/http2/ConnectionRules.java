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
 * @param resetsMax streams that a client resets within {@code resetsTime}
 * @param resetsTime for {@code resetsMax}
 * @param pingDistance between two pings of a client (R391)
 * @param idleTime after which the server pings; zero for never
 * @param pongTime how long it waits for the answer
 */
public record ConnectionRules(
        Clock clock,
        MemoryBudget memory,
        int headerBytesMax,
        int streamsMax,
        int resetsMax,
        Duration resetsTime,
        Duration pingDistance,
        Duration idleTime,
        Duration pongTime) {}
