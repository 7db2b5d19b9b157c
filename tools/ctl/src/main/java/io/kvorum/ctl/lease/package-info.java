/** Leases, and what is held by one: locks and offices. */
@NullMarked
package io.kvorum.ctl.lease;

import org.jspecify.annotations.NullMarked;
