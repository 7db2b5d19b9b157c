/** The examples in embedded members and in the simulation, and bugs that are planted in them. */
@NullMarked
package io.kvorum.e2e.examples;

import org.jspecify.annotations.NullMarked;
