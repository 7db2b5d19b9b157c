/** Detects that a member is stalled or short of heap, and shares that with the other members. */
@NullMarked
package io.kvorum.engine.progress;

import org.jspecify.annotations.NullMarked;
