/**
 * Value files: large values, compressed and appended once, outside the B+tree.
 *
 * <p>The tree holds a {@link io.kvorum.storage.mapdb.value.ValueReference} in place of such a value, and a {@link
 * io.kvorum.storage.mapdb.value.ValueCatalog} of the files. Three rules make this crash-safe:
 *
 * <ol>
 *   <li>Value files are synced before the tree commit that refers to them.
 *   <li>A file is deleted only after a commit in which no row refers to it, and after the readers that may need it have finished.
 *   <li>At startup, files and bytes that the committed catalog does not list are leftovers of a crash.
 * </ol>
 */
@NullMarked
package io.kvorum.storage.mapdb.value;

import org.jspecify.annotations.NullMarked;
