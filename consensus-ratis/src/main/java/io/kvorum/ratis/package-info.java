/**
 * Consensus by Apache Ratis, with its own log.
 *
 * <p>Ratis elects leaders, keeps the log and decides what is committed; {@link io.kvorum.ratis.RatisNode} runs it. What it commits goes
 * to the machine in order through {@link io.kvorum.ratis.ApplyQueue}. Ratis' members talk by Kvorum's transport between members ({@link
 * io.kvorum.ratis.PeerRpc}), not by Ratis' own gRPC: its interface for that is small, and so ports, TLS, the refusal of strangers and
 * the users' firewalls stay as they are.
 *
 * <p>Three things are done here and not by Ratis:
 *
 * <ul>
 *   <li>Snapshots are the machine's. The leader sends one by Kvorum's transport, and the receiver starts Ratis again behind it.
 *   <li>Ratis adds a member only when that runs, and etcd's members are added before their first start. So each configuration of Ratis
 *       carries Kvorum's membership ({@link io.kvorum.ratis.Configuration}), which may have members that Ratis does not know yet.
 *   <li>The leader confirms reads by requests that were sent after the read. Ratis' read index may reuse an earlier confirmation.
 * </ul>
 *
 * <p>Indexes begin with 1 here and with 0 in Ratis; {@link io.kvorum.ratis.Indexes} converts them.
 */
@NullMarked
package io.kvorum.ratis;

import org.jspecify.annotations.NullMarked;
