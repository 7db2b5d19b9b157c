/**
 * The HTTP/2 implementation of the client transport {@code grpc-direct}.
 *
 * <p>HTTP/2 as gRPC uses it, in as little code as possible: a server that has just started runs all of it in the interpreter, and the way of
 * a put through gRPC's library and Netty's codec is six times as long. {@code GrpcConnections} is the entrance; a
 * {@code GrpcConnection} reads frames, a {@code GrpcStream} is one call, an {@code HttpStream} any other request over TLS.
 */
@NullMarked
package io.kvorum.transport.grpc.http2;

import org.jspecify.annotations.NullMarked;
