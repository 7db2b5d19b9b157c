/**
 * When leases end (R120-R139): the leader's deadlines, renewal and queries. That is decided by the leader alone and never stored
 * (R131); it becomes an ordinary command, so that every member sees the same end.
 */
package io.kvorum.engine.lease;
