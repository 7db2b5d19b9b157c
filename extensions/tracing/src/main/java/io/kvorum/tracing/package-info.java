/** Distributed tracing: one OpenTelemetry span per client call. */
@NullMarked
package io.kvorum.tracing;

import org.jspecify.annotations.NullMarked;
