/** The example storage {@code whole-file}; see {@code docs/plugins/storage.md}. */
@NullMarked
package io.kvorum.examples.wholefile;

import org.jspecify.annotations.NullMarked;
