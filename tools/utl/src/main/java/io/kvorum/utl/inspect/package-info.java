/** {@code inspect}: what is in a data directory or a snapshot file, one thing a line. */
@NullMarked
package io.kvorum.utl.inspect;

import org.jspecify.annotations.NullMarked;
