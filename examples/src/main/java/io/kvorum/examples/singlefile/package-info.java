/** The example write-ahead log {@code single-file}; see {@code docs/plugins/wal.md}. */
@NullMarked
package io.kvorum.examples.singlefile;

import org.jspecify.annotations.NullMarked;
