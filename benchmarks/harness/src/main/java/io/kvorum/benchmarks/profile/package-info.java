/** A server's activity during a workload, from its own metrics and the operating system's counters. */
@NullMarked
package io.kvorum.benchmarks.profile;

import org.jspecify.annotations.NullMarked;
