/** Connects to the server of a workload command, and loads a recording's starting state into it. */
@NullMarked
package io.kvorum.benchmarks.endpoint;

import org.jspecify.annotations.NullMarked;
