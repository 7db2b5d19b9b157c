/** The performance check of the plug-in report, with the YCSB workloads. */
@NullMarked
package io.kvorum.benchmarks.performance;

import org.jspecify.annotations.NullMarked;
