/** The example client transport {@code redis}; see {@code docs/plugins/client-transport.md}. */
@NullMarked
package io.kvorum.examples.redis;

import org.jspecify.annotations.NullMarked;
