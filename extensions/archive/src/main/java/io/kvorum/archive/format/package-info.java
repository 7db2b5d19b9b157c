/** Reads and writes the objects of an archive. The format is stored data, and docs/internals/archive.md specifies it. */
@NullMarked
package io.kvorum.archive.format;

import org.jspecify.annotations.NullMarked;
