/**
 * All that members have alike, without a member around it: entries of the log become rows, changes and outcomes. Begin to read at
 * {@link io.kvorum.state.ReplicatedState}.
 *
 * <p>One thread changes it at a time, whichever the program has for that. Comments call it the apply lane, as in a member.
 */
package io.kvorum.state;
