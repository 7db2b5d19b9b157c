/**
 * The contracts of consensus algorithms: {@link io.kvorum.tck.consensus.ConsensusContract} for one member in simulation,
 * {@link io.kvorum.tck.consensus.RealTimeConsensusContract} for one that has threads or files of its own, and
 * {@link io.kvorum.tck.consensus.ClusterConsensusContract} for several members.
 */
package io.kvorum.tck.consensus;
