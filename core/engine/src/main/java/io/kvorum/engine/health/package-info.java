/** Decides the state of the cluster that the console and {@code kvorumctl top} show. */
@NullMarked
package io.kvorum.engine.health;

import org.jspecify.annotations.NullMarked;
