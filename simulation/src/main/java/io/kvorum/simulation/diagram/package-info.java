/** The space-time diagram of a failed run. */
@NullMarked
package io.kvorum.simulation.diagram;

import org.jspecify.annotations.NullMarked;
