/** Rebuilds the replicated state from an archive. */
@NullMarked
package io.kvorum.archive.recovery;

import org.jspecify.annotations.NullMarked;
