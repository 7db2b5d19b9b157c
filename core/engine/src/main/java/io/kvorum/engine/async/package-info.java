/** Helpers for completion stages. */
@NullMarked
package io.kvorum.engine.async;

import org.jspecify.annotations.NullMarked;
