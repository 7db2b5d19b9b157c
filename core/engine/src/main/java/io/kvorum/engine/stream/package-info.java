/** Backpressure for streams on which clients send many requests: watches and lease renewals. */
@NullMarked
package io.kvorum.engine.stream;

import org.jspecify.annotations.NullMarked;
