/** The contract of peer transports: {@link io.kvorum.tck.peer.PeerTransportContract}. */
package io.kvorum.tck.peer;
