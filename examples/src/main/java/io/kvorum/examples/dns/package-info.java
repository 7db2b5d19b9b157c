/** The example client transport {@code dns}; see {@code docs/plugins/client-transport.md}. */
@NullMarked
package io.kvorum.examples.dns;

import org.jspecify.annotations.NullMarked;
