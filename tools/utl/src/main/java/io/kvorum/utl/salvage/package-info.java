/**
 * Rescues what can be read of a damaged data directory. {@code Evidence} says what is there, {@code
 * Plan} with what to begin, {@code RescuedState} makes a new member's data of it, and {@code
 * Losses} tells what is gone.
 */
@NullMarked
package io.kvorum.utl.salvage;

import org.jspecify.annotations.NullMarked;
