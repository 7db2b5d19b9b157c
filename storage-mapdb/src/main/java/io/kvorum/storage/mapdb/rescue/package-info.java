/**
 * A read-only parser of MapDB 3's file format, for salvage. MapDB itself cannot open a store with a damaged header, free list or name
 * catalog, nor reach the leaves below a damaged node.
 *
 * <p>Only records that the index points to are read, because free space contains outdated records that look like current ones.
 */
@NullMarked
package io.kvorum.storage.mapdb.rescue;

import org.jspecify.annotations.NullMarked;
