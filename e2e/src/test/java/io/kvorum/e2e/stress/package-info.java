/**
 * Real members under conditions that a seed draws, judged only by what users are promised. A {@link io.kvorum.e2e.stress.Run} starts the
 * members and the clients, presses on a limit, lets go, and asks each promise. A seed repeats the conditions, not the schedule.
 */
@NullMarked
package io.kvorum.e2e.stress;

import org.jspecify.annotations.NullMarked;
