/** Sends a recording to a server as load, and measures the server. */
@NullMarked
package io.kvorum.benchmarks.replay;

import org.jspecify.annotations.NullMarked;
