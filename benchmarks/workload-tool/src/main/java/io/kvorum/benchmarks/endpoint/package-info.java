/** Connects to the server of a workload command, loads a recording's starting state into it, and translates requests for it. */
@NullMarked
package io.kvorum.benchmarks.endpoint;

import org.jspecify.annotations.NullMarked;
