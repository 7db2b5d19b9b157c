/** Creates the peer transport, and contacts other members before this one has started. */
@NullMarked
package io.kvorum.server.peers;

import org.jspecify.annotations.NullMarked;
