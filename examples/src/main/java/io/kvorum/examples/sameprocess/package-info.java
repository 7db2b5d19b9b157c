/** The example peer transport {@code same-process}; see {@code docs/plugins/peer-transport.md}. */
@NullMarked
package io.kvorum.examples.sameprocess;

import org.jspecify.annotations.NullMarked;
