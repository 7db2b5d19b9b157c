/** The example storage {@code sqlite}; see {@code docs/plugins/storage.md}. */
@NullMarked
package io.kvorum.examples.sqlite;

import org.jspecify.annotations.NullMarked;
