/** The command {@code workload record}: a gRPC proxy that writes a recording. */
@NullMarked
package io.kvorum.benchmarks.recorder;

import org.jspecify.annotations.NullMarked;
