/**
 * Snapshot files and data directories, read alike: each holds the state of a cluster as of some entry. Nothing that is read here is
 * changed.
 */
@NullMarked
package io.kvorum.utl.source;

import org.jspecify.annotations.NullMarked;
