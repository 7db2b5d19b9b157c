/**
 * Detects that a member has lost, repeated or added a write. Members send each other fingerprints of their state, and each compares
 * its own with those of the others for the same log entry. The result is not written to the log: a CORRUPT alarm would block writes on
 * all members.
 */
@NullMarked
package io.kvorum.engine.divergence;

import org.jspecify.annotations.NullMarked;
