/** Latency, traffic and failover time of a consensus plug-in, in simulated time. */
@NullMarked
package io.kvorum.simulation.measure;

import org.jspecify.annotations.NullMarked;
