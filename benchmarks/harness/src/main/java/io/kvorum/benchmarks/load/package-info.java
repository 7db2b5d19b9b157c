/** A load driver for any server that speaks etcd's gRPC API. */
package io.kvorum.benchmarks.load;
