/** Handlers that work on the bare socket, below TLS and the protocols. */
@NullMarked
package io.kvorum.transport.netty.socket;

import org.jspecify.annotations.NullMarked;
