/** The example peer transport {@code tcp}; see {@code docs/plugins/peer-transport.md}. */
@NullMarked
package io.kvorum.examples.tcp;

import org.jspecify.annotations.NullMarked;
