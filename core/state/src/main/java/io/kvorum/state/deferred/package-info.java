/** Keeps the rows of entries that were applied ahead of the log in memory, until the log has those entries. */
@NullMarked
package io.kvorum.state.deferred;

import org.jspecify.annotations.NullMarked;
