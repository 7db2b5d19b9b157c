/**
 * Calls over a connection that the other member has opened, for a member that cannot connect to it.
 *
 * <p>Only the client of a gRPC connection can open streams. So the caller sends a request on the client's message stream, the client
 * opens a stream for it, and both sides exchange the call's events on that stream. The call passes the same handshake and reaches the
 * same handlers as a direct one, and has its own flow control. Starting it takes one more round trip.
 */
@NullMarked
package io.kvorum.transport.grpc.peer.reverse;

import org.jspecify.annotations.NullMarked;
