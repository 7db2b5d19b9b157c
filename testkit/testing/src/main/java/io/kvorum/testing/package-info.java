/**
 * Test clusters of one to seven members, in this JVM or as child processes. Members can be stopped, killed, restarted with their data,
 * partitioned and slowed down.
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.of(3).start()) {
 *     TestMember leader = cluster.leader();
 *     leader.kill();
 *     connect(cluster.leader().endpoint()); // the other two have elected a new leader
 *     leader.start();
 * }
 * }</pre>
 *
 * <p>Each member is a complete server. In this JVM, members are started with {@link io.kvorum.server.Kvorum#embedded()} and exchange peer
 * messages without sockets. With {@link io.kvorum.testing.TestCluster.Builder#processes()}, each runs in its own JVM. In both cases every
 * member has its own client port on the loopback address.
 *
 * <p>{@code TestMember} is the public view of a member, and {@code MemberHost} runs it. {@code Faults} injects network faults, through a
 * peer transport in this JVM or through a proxy in front of each process.
 */
@NullMarked
package io.kvorum.testing;

import org.jspecify.annotations.NullMarked;
