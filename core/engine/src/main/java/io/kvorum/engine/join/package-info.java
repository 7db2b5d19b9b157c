/**
 * Automatic replacement and joining of members. The {@link io.kvorum.engine.join.Applicant} runs in a process without
 * usable data; {@link io.kvorum.engine.join.Joins} runs in every member, and handles requests while that member is the
 * leader.
 *
 * <ol>
 *   <li>The applicant sends a request with a random token. A new address must be authorised.
 *   <li>The leader calls the applicant's peer URL back to check the token: the applicant holds the address, so the old process does not.
 *   <li>The leader adds a learner with a new ID, even if an old member has the same peer URLs.
 *   <li>The leader removes that old member. Only then is the applicant told its ID.
 *   <li>The leader promotes the learner once it has stayed caught up.
 * </ol>
 *
 * <p>The membership alone shows which step is next (see {@link io.kvorum.engine.join.JoinIds}), so a new leader continues, and the log
 * contains nothing that an older release cannot apply. Adding before removing keeps the address in the membership throughout; otherwise
 * a leader change between the two steps would turn a replacement into an unauthorised join.
 *
 * <p>{@link io.kvorum.engine.join.EntryRules} decides whether an applicant sends that request, founds a cluster or waits. Members send
 * {@link io.kvorum.engine.join.Invitations} to silent members, so that an applicant finds its cluster even if its settings are outdated.
 *
 * <p>An ID is derived from the token of one process, so no ID is used with two data directories.
 */
@NullMarked
package io.kvorum.engine.join;

import org.jspecify.annotations.NullMarked;
