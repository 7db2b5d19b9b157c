package io.kvorum.server.runtime;

/**
 * A sample of the figures by which {@link OldGeneration} times its collections.
 *
 * @param requests counts the messages from the member's own clients, its reads, and the log entries that it has applied
 * @param stateBytes the estimated heap of the key index, the leases and the users
 */
public record MemberLoad(long requests, long stateBytes) {
    /** The load of a member that is not running. */
    public static final MemberLoad NONE = new MemberLoad(0, 0);

    static MemberLoad of(NodeMetrics metrics) {
        return new MemberLoad(
                metrics.total("grpc_server_msg_received_total")
                        + metrics.total("etcd_mvcc_range_total")
                        + metrics.total("etcd_server_proposals_applied_total"),
                metrics.total("kvorum_state_memory_bytes"));
    }
}
