/**
 * Placement of small records in MapDB's data file, so that rows that are written together share pages.
 *
 * <p>MapDB keeps one LIFO free list per record size and never merges free space. Each compaction shuffles those lists further, until most
 * new rows dirty a page of their own. This package tracks the free space of small records in a bitmap instead, and refills it block by
 * block.
 *
 * <p>The file stays a valid MapDB store. The bitmap is part of it, and so is committed atomically with the rows. To a release without this
 * package, the bitmap and its free space look allocated, so it leaves both alone. The space that such a release frees goes to MapDB's lists,
 * from which the bitmap later takes it over.
 */
@NullMarked
package io.kvorum.storage.mapdb.allocation;

import org.jspecify.annotations.NullMarked;
