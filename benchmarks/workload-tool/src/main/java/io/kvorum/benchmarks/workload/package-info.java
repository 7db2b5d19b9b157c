/** The command line of {@code benchmarks/workload}. */
@NullMarked
package io.kvorum.benchmarks.workload;

import org.jspecify.annotations.NullMarked;
