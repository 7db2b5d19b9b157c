/** Keeps rows in memory that the backend cannot take yet: until the log has their entries, or until the disk has space for them. */
@NullMarked
package io.kvorum.state.deferred;

import org.jspecify.annotations.NullMarked;
