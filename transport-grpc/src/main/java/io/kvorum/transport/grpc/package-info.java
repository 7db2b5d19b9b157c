/**
 * etcd's gRPC API as two client transports: {@code grpc} runs on grpc-java, {@code grpc-direct} on the HTTP/2 implementation in the
 * package {@code http2}. They share the calls, the settings and the metrics.
 */
package io.kvorum.transport.grpc;
