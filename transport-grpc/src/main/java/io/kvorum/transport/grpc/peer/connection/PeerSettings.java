package io.kvorum.transport.grpc.peer.connection;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;

/**
 * The settings of the transport, validated.
 *
 * @param messageBytesMax longest message; longer ones are dropped by the sender and not read by the receiver
 * @param queueBytesMax bulk messages that wait for one member; beyond, they are dropped
 * @param snapshotBytesPerSecond limit of all snapshots that this member sends; 0 leaves it to their sources
 * @param arrivingBytesMax partially received messages, in addition to one of the maximum size
 */
public record PeerSettings(
        int messageBytesMax, long queueBytesMax, long snapshotBytesPerSecond, long arrivingBytesMax) {
    private static final long MEBIBYTE = 1024 * 1024;

    public static final ConfigKey<Long> MESSAGE_BYTES_MAX = ConfigKey.bytes(
            "message-bytes-max",
            64 * MEBIBYTE,
            2 * MEBIBYTE,
            1024 * MEBIBYTE,
            "Maximum size of a message between members, in bytes; must exceed the largest request.");

    static final ConfigKey<Long> QUEUE_BYTES_MAX = ConfigKey.bytes(
            "queue-bytes-max",
            64 * MEBIBYTE,
            MEBIBYTE,
            4096 * MEBIBYTE,
            "Maximum bytes queued for one peer; further messages are dropped and resent later.");

    static final ConfigKey<Long> SNAPSHOT_BYTES_PER_SECOND = ConfigKey.bytes(
                    "snapshot-bytes-per-second",
                    0,
                    0,
                    64 * 1024 * MEBIBYTE,
                    "Maximum rate at which this member sends snapshots to its peers, in bytes per second; with 0, Raft varies the rate"
                            + " between 64 MiB/s and 1 GiB/s depending on write latency, and other consensus plug-ins send 64 MiB/s.")
            .withCheck(rate -> rate == 0 || rate >= 64 * 1024, "must be 0 or at least 65536");

    private static final ConfigKey<Long> ARRIVING_BYTES_MAX = ConfigKey.heapBytes(
            "arriving-bytes-max",
            1L << 40,
            16,
            0,
            1L << 40,
            "Memory limit for partially received messages, in addition to one message of the maximum size");

    public static final List<ConfigKey<?>> KEYS =
            List.of(MESSAGE_BYTES_MAX, QUEUE_BYTES_MAX, SNAPSHOT_BYTES_PER_SECOND, ARRIVING_BYTES_MAX);

    public static PeerSettings of(Config config) {
        return new PeerSettings(
                config.get(MESSAGE_BYTES_MAX).intValue(),
                config.get(QUEUE_BYTES_MAX),
                config.get(SNAPSHOT_BYTES_PER_SECOND),
                config.get(ARRIVING_BYTES_MAX));
    }
}
