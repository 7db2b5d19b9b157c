/** The command {@code workload check}: repeats a recording in revision order, and compares the results. */
@NullMarked
package io.kvorum.benchmarks.checker;

import org.jspecify.annotations.NullMarked;
