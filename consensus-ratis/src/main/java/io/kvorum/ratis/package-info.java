/**
 * Consensus by Apache Ratis, with its own log.
 *
 * <p>Ratis elects leaders, stores the log and decides which entries are committed; {@link io.kvorum.ratis.RatisNode} runs it. Committed
 * entries reach the state machine in order through {@link io.kvorum.replication.ApplyQueue}. Ratis sends its requests over Kvorum's peer
 * transport ({@link io.kvorum.ratis.PeerRpc}) instead of its own gRPC transport: its RPC interface is small, and this way ports, TLS, the
 * rejection of unknown peers and users' firewall rules stay unchanged.
 *
 * <p>Three things are done here and not by Ratis:
 *
 * <ul>
 *   <li>The state machine owns the snapshots. The leader sends one over Kvorum's transport, and the receiver then restarts Ratis.
 *   <li>Ratis adds a member only when it is running, but etcd's members are added before their first start. So each Ratis configuration
 *       carries Kvorum's membership ({@link io.kvorum.ratis.Configuration}), which may have members that Ratis does not know yet.
 *   <li>The leader confirms a read with requests that were sent after the read. Ratis' read index may reuse an earlier confirmation.
 * </ul>
 *
 * <p>Indexes begin with 1 here and with 0 in Ratis; {@link io.kvorum.ratis.Indexes} converts them.
 */
@NullMarked
package io.kvorum.ratis;

import org.jspecify.annotations.NullMarked;
