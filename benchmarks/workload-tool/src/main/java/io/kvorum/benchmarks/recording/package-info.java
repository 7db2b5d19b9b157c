/** The file format of a recorded workload. */
@NullMarked
package io.kvorum.benchmarks.recording;

import org.jspecify.annotations.NullMarked;
