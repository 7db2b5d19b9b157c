/** A storage on SQLite: the example in {@code docs/plugins/storage.md} of a storage on a library that does its own I/O. */
@NullMarked
package io.kvorum.docs.sqlite;

import org.jspecify.annotations.NullMarked;
